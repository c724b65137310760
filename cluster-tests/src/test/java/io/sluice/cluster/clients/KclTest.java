package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Programs upon the Kinesis Client Library, with Sluice as their Kinesis and their DynamoDB. */
@Tag("release")
@Order(ClustersInTurn.KILLS_NODES)
final class KclTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final String STREAM = "kcl";

    /** The library waits for minutes at some steps. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    private final Cluster cluster = CLUSTER.get();
    private final List<ConsumerProcess> workers = new ArrayList<>();
    private final List<Application> applications = List.of(
            new Application(1, "polling"),
            new Application(2, "polling"),
            new Application(2, "fan-out"),
            new Application(3, "polling"),
            new Application(3, "fan-out"));

    private record Application(int version, String retrieval, Map<String, List<Integer>> seen) {
        Application(int version, String retrieval) {
            this(version, retrieval, new ConcurrentHashMap<>());
        }

        String name() {
            return "kcl-" + version + "-" + retrieval;
        }

        List<Integer> of(String key) {
            return seen.computeIfAbsent(key, any -> new CopyOnWriteArrayList<>());
        }
    }

    @AfterEach
    void killWorkers() {
        workers.forEach(ConsumerProcess::kill);
    }

    /** All run side by side, because they mostly wait. */
    @Test
    @Timeout(1_200)
    void workersFollowASplitAndTakeOverFromDeadOnes() throws IOException {
        try (SluiceClient client = cluster.client()) {
            NumberedRecords records = new NumberedRecords(client, STREAM, 1);
            records.put();
            records.split(0);
            records.put();
            startWorkers(cluster.node(1));
            awaitAll(1, 2);

            killWorkers();
            cluster.node(1).kill();
            applications.forEach(one -> one.seen().clear());
            records.put();
            startWorkers(cluster.node(2));
            awaitAll(3);
        }
    }

    private void startWorkers(NodeProcess node) throws IOException {
        for (Application one : applications) {
            workers.add(AwsClients.kcl(one.version())
                    .start(
                            Path.of("target", one.name() + ".log"),
                            line -> one.of(line.path("key").asText())
                                    .add(line.path("data").asInt()),
                            cluster.httpAddress(node),
                            STREAM,
                            one.name(),
                            "at-" + node.id(),
                            one.retrieval()));
        }
    }

    private void awaitAll(Integer... numbers) {
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> applications.forEach(one -> NumberedRecords.KEYS.forEach(
                        key -> assertThat(one.of(key).stream().distinct())
                                .as("%s in %s", key, one.name())
                                .containsExactly(numbers))));
    }
}
