package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.DeliveryAttempt;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Topics;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Stock clients use queues, topics, streams and lease tables on a healthy cluster. */
@Tag("ci")
final class StockClientsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final String first = cluster.httpAddress(cluster.node(1));
    private final String second = cluster.httpAddress(cluster.node(2));

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void botoManagesDevicesNumbersAndPolicies() {
        assertThat(AwsClients.python("sns_account.py").output(first)).contains("all held");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void springCloudAwsPublishes() {
        cluster.createQueue("spring-topic", Map.of());
        try (SluiceClient client = cluster.client()) {
            String topic = client.topics().createTopic("spring-topic");
            client.topics()
                    .subscribe(
                            topic,
                            "spring-topic",
                            Map.of("RawMessageDelivery", "true", "FilterPolicy", "{\"color\":[\"red\"]}"));
            AwsClients.springTopics().output(first, "spring-topic");
            assertThat(Topics.bodies(client, topic, "spring-topic")).containsExactly("red order");
            Awaitility.await()
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .untilAsserted(() -> assertThat(client.topics().attempts("sms"))
                            .map(DeliveryAttempt::answer)
                            .contains("To: +15555550177\nFrom: Shop\n\nshipped"));
        }
    }

    /** The recordings are not part of the project: {@code -Dcontract.cases=FOLDER} names them. */
    @Test
    @EnabledIfSystemProperty(named = "contract.cases", matches = ".+")
    void answersAsAwsDid() {
        String report = AwsClients.python("contract_cases.py").output(System.getProperty("contract.cases"), first);
        System.out.print(report);
        assertThat(report).contains(" 0 fail, 0 need");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void botoManagesStreams() {
        assertThat(AwsClients.python("kinesis_operations.py").output(first, second))
                .contains("all held");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void botoUsesLeaseTables() {
        assertThat(AwsClients.python("lease_tables.py").output(first, second)).contains("all held");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theCommandLineSendsByOneNodeAndReceivesByAnother() throws Exception {
        AwsCommandLineChecks.sendsByOneNodeAndReceivesByAnother(cluster);
    }
}
