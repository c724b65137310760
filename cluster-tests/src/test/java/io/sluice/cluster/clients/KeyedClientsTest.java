package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.client.AccessCredentials;
import io.sluice.cluster.fault.Fault;
import io.sluice.cluster.fault.Outage;
import io.sluice.cluster.fault.Scenario;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.SharedCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Stock clients that sign with an access key run through the death of a node that asks for keys. */
@Tag("ci")
@Order(ClustersInTurn.KILLS_NODES)
final class KeyedClientsTest {
    private static final int MESSAGES = 60;
    private static final String ACCOUNT = "111111111111";

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static AccessCredentials key(Cluster cluster) {
        return AccessKeys.create(cluster, ACCOUNT, List.of("sqs:*"));
    }

    @TestFactory
    Stream<DynamicTest> throughTheDeathOfTheLeader() throws InterruptedException {
        AccessCredentials key = key(CLUSTER.get());
        return new Scenario(CLUSTER.get(), "keyed", Fault.KILL_LEADER, 1)
                .with("boto3", outage -> AwsClients.boto().with(key).runOverHttp("keyed-boto", outage))
                .with(
                        "the SDK for JavaScript",
                        outage -> AwsClients.javaScript().with(key).runOverHttp("keyed-javascript", outage))
                .with("the SDK for Java", KeyedClientsTest::javaSdk)
                .run();
    }

    private static void javaSdk(Outage outage) {
        Cluster cluster = outage.cluster();
        try (SqsClient sqs = AccessKeysTest.aws(cluster, outage.survivor(), key(cluster))) {
            String url = sqs.createQueue(q -> q.queueName("keyed-java")).queueUrl();
            assertThat(url).endsWith("/111111111111/keyed-java");
            Set<String> sent = new HashSet<>();
            for (int i = 0; i < MESSAGES; i++) {
                if (i == MESSAGES / 2) {
                    outage.begin();
                }
                String body = "b" + i;
                sqs.sendMessage(m -> m.queueUrl(url).messageBody(body));
                sent.add(body);
            }
            outage.victim().start();
            Set<String> received = new HashSet<>();
            await().atMost(Cluster.HEALTHY_WITHIN).until(() -> {
                for (Message message : sqs.receiveMessage(
                                r -> r.queueUrl(url).maxNumberOfMessages(10).waitTimeSeconds(1))
                        .messages()) {
                    received.add(message.body());
                    sqs.deleteMessage(d -> d.queueUrl(url).receiptHandle(message.receiptHandle()));
                }
                return received.size() == MESSAGES;
            });
            assertThat(received).isEqualTo(sent);
        }
    }

    @Test
    void theCommandLineSignsAndIsRefusedWithAWrongSecret() throws Exception {
        Cluster cluster = CLUSTER.get();
        String endpoint = cluster.httpAddress(cluster.node(1));
        AccessCredentials key = key(cluster);
        AccessCredentials wrong = new AccessCredentials(key.keyId(), key.secret() + "x");

        String made = AwsClients.cli(key, endpoint, "create-queue", "--queue-name", "keyed-shell");

        assertThat(new ObjectMapper().readTree(made).path("QueueUrl").asText())
                .endsWith("/" + ACCOUNT + "/keyed-shell");
        assertThatThrownBy(() -> AwsClients.cli(wrong, endpoint, "list-queues"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("SignatureDoesNotMatch");
    }
}
