package io.sluice.cluster.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.ChannelServiceGrpc;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.FirehoseServiceGrpc;
import io.sluice.api.v1.ItemServiceGrpc;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.StreamQueueServiceGrpc;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Requests;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Every operation on every protocol, with legal and illegal values. Those reach the parsers of policies, filters,
 * expressions and schedules too. {@code -Dfuzz.seed} and {@code -Dfuzz.rounds} make other runs.
 */
@Tag("faults")
final class GeneratedCallsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> ClusterPlan.ofThree()
            .with(
                    "SLUICE_FIREHOSE_DIRECTORY",
                    Path.of("target", "clusters", "fuzz-buckets")
                            .toAbsolutePath()
                            .toString()));

    private static final int ROUNDS = Integer.getInteger("fuzz.rounds", 20);

    /** These come seldom, so that resources live long enough to be changed and used. */
    private static final Pattern DELETION = Pattern.compile(".*/Delete(Queue|Topic|Stream|DeliveryStream|Table)");

    private final Cluster cluster = CLUSTER.get();

    @Test
    @Timeout(3600)
    void eachCallGetsAResultOrANamedErrorAndNoRuleThrows() throws Exception {
        Values values = new Values(Long.getLong("fuzz.seed", 1));
        List<GeneratedCall> calls = calls();
        Set<String> succeeded = new TreeSet<>();
        Map<String, String> wrong = new TreeMap<>();
        try (SluiceClient client = cluster.client()) {
            for (int round = 0; round < ROUNDS; round++) {
                createResources(client);
                for (GeneratedCall call : calls) {
                    try {
                        if ((!DELETION.matcher(call.name()).matches() || values.oneIn(15)) && call.make(values)) {
                            succeeded.add(call.name());
                        }
                    } catch (AssertionError e) {
                        wrong.put(call.name(), String.valueOf(e.getMessage()));
                    }
                    assertThat(cluster.nodes())
                            .as("after %s; %s", call.name(), wrong)
                            .allMatch(NodeProcess::isAlive);
                }
            }
        }

        System.out.println(succeeded.size() + " of " + calls.size() + " operations have succeeded at least once");
        assertThat(wrong).isEmpty();
        assertThat(succeeded).as("calls get past the checks").hasSizeGreaterThan(calls.size() / 2);
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    private List<GeneratedCall> calls() throws IOException {
        Channel channel = cluster.endpoint(cluster.node(1)).channel();
        List<GeneratedCall> calls = new ArrayList<>();
        Stream.of(
                        QueueServiceGrpc.getServiceDescriptor(),
                        TopicServiceGrpc.getServiceDescriptor(),
                        StreamServiceGrpc.getServiceDescriptor(),
                        ConsumerGroupServiceGrpc.getServiceDescriptor(),
                        FirehoseServiceGrpc.getServiceDescriptor(),
                        ChannelServiceGrpc.getServiceDescriptor(),
                        StreamQueueServiceGrpc.getServiceDescriptor(),
                        ItemServiceGrpc.getServiceDescriptor())
                .flatMap(service -> GeneratedGrpcCall.of(channel, service))
                .forEach(calls::add);
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        URI node = URI.create("http://127.0.0.1:" + cluster.node(1).httpPort());
        for (String model : List.of("sqs", "sqs-query", "sns", "kinesis", "firehose", "dynamodb")) {
            GeneratedAwsCall.of(http, node, Path.of("../node/src/main/models/published", model + ".json"))
                    .forEach(calls::add);
        }
        return calls;
    }

    private void createResources(SluiceClient client) {
        List<Runnable> creations = List.of(
                () -> client.queues().createQueue("fuzz"),
                () -> client.queues().createQueue("fuzz-dead"),
                () -> client.queues().createQueue("fuzz.fifo", Map.of("FifoQueue", "true"), Map.of()),
                () -> client.topics().createTopic("fuzz"),
                () -> client.topics().createTopic("fuzz.fifo", Map.of("FifoTopic", "true"), Map.of()),
                () -> client.topics().subscribe("fuzz", "fuzz", Map.of()),
                () -> client.streams().createStream("fuzz", 2),
                () -> new Operator(cluster).attempt("firehose create fuzz --bucket fuzz --interval 1"),
                () -> Requests.createTable(cluster.endpoint(cluster.node(1)), "fuzz"));
        for (Runnable creation : creations) {
            try {
                creation.run();
            } catch (SluiceException | StatusRuntimeException exists) {
                // No generated call has deleted it.
            }
        }
    }
}
