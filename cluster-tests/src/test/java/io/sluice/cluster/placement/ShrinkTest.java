package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.ShardReader;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Leaders;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes become one. Those that remain have damage that nobody has noticed. */
@Tag("operations")
final class ShrinkTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() ->
            ClusterPlan.ofThree().with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "1s").with("SLUICE_CLUSTER_DATA_TABLETS", "1"));

    private static final String QUEUE = "backlog";
    private static final String STREAM = "history";
    private static final List<String> MESSAGES = texts(QUEUE, 30, 20_000);
    private static final List<String> RECORDS = texts(STREAM, 6, 400_000);

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final NodeProcess n1 = cluster.node("n1");
    private final NodeProcess n2 = cluster.node("n2");
    private final NodeProcess n3 = cluster.node("n3");

    @AutoClose
    private final SluiceClient client = cluster.client();

    @Test
    @Timeout(400)
    void theDamageIsRepairedWhileTheOtherCopiesExist() throws IOException {
        client.streams().createStream(STREAM, 1);
        RECORDS.forEach(text -> client.streams().put(STREAM, OutgoingRecord.of("key", text)));
        cluster.createQueue(QUEUE, Map.of());
        removeTheOnlyWholeCopyOfARecordWhileItsNodePauses();

        MESSAGES.forEach(body -> client.queues().send(QUEUE, OutgoingMessage.of(body)));
        DamagedReplicaTest.awaitFlush(cluster);
        damage(n1, "log_.*", QUEUE + "10x");
        damage(n1, ".*\\.blob", QUEUE + "20x");
        remove(n2);

        n1.kill();
        operator.awaitSettled();
        assertThat(Topics.drain(client, QUEUE))
                .map(message -> message.body())
                .containsExactlyInAnyOrderElementsOf(MESSAGES);
        ShardReader reader = client.streams().read(STREAM, "0", StartPosition.oldest());
        for (String text : RECORDS.subList(0, RECORDS.size() - 1)) {
            assertThat(reader.poll(1).get(0).data()).isEqualTo(StandardCharsets.UTF_8.encode(text));
        }
    }

    /** Both remaining logs are damaged too. The last record is damaged on all nodes, which must not hold them up. */
    private void removeTheOnlyWholeCopyOfARecordWhileItsNodePauses() throws IOException {
        Leaders.gather(cluster, n1);
        operator.run("drain " + n3);
        // Long, because the next append writes the last block of the log again.
        client.queues().send(QUEUE, OutgoingMessage.of("in the log" + "x".repeat(20_000)));
        assertThat(Topics.drain(client, QUEUE)).hasSize(1);
        DamagedReplicaTest.awaitFlush(cluster);
        for (NodeProcess node : List.of(n1, n2)) {
            damage(node, ".*\\.seg", STREAM + "2x");
        }
        for (NodeProcess node : List.of(n1, n2, n3)) {
            damage(node, ".*\\.seg", STREAM + (RECORDS.size() - 1) + "x");
        }
        n3.pause();
        try {
            operator.run("node remove --no-wait " + n3);
            new Placements(cluster)
                    .until(
                            "a repair that finds no copy",
                            () -> Files.readString(n1.log()).contains("repaired 0 of"));
            damage(n1, "log_.*", "in the log");
            damage(n2, "log_.*", "in the log");
        } finally {
            n3.resume();
        }
        remove(n3);
        assertThat(n1.log()).content().contains("purging it");
        assertThat(n2.log()).content().contains("purging it");
    }

    private static void damage(NodeProcess node, String files, String text) throws IOException {
        assertThat(DamagedReplicaTest.alter(node, files, text)).isPositive();
    }

    private void remove(NodeProcess node) {
        assertThat(operator.run("node remove --timeout 120 " + node))
                .contains("verifying the remaining replicas", node + " is removed");
        cluster.forget(node);
    }

    private static List<String> texts(String prefix, int count, int length) {
        return IntStream.range(0, count)
                .mapToObj(number -> prefix + number + "x".repeat(length))
                .toList();
    }
}
