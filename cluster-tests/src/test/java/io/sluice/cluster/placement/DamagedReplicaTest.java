package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A receive meets one wrong byte in the leader's copy of a backlog. */
@Tag("operations")
final class DamagedReplicaTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() ->
            ClusterPlan.ofThree().with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "1s").with("SLUICE_CLUSTER_DATA_TABLETS", "1"));

    private final Cluster cluster = CLUSTER.get();
    private final Placements placements = new Placements(cluster);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(300)
    void itsNodeServesOnAndCopiesTheReplicaAgain(boolean anotherNodeIsDown) throws IOException {
        String queue = "backlog-" + anotherNodeIsDown;
        cluster.createQueue(queue, Map.of());
        List<String> bodies = IntStream.range(0, 30)
                .mapToObj(number -> queue + number + "x".repeat(20_000))
                .toList();
        try (SluiceClient client = cluster.client()) {
            bodies.forEach(body -> client.queues().send(queue, OutgoingMessage.of(body)));
            awaitFlush(cluster);
            NodeProcess victim = cluster.leader();
            // Nothing may move the leadership before the receive.
            Operator operator = new Operator(cluster);
            List<NodeProcess> others =
                    cluster.nodes().stream().filter(node -> node != victim).toList();
            others.forEach(node -> operator.run("drain " + node));
            if (anotherNodeIsDown) {
                others.get(0).kill();
            }
            alter(victim, ".*\\.blob", queue + "20x");
            long replaced = placements.logged("replaced a damaged replica");

            assertThat(Topics.drain(client, queue))
                    .map(message -> message.body())
                    .containsExactlyInAnyOrderElementsOf(bodies);

            placements.until("the copy", () -> placements.logged("replaced a damaged replica") > replaced);
            assertThat(victim.isAlive()).isTrue();
            others.forEach(node -> operator.run("drain --undo " + node));
            operator.awaitSettled();
            assertThat(cluster.awaitConverged()).isEmpty();
        }
    }

    static void awaitFlush(Cluster cluster) {
        new Placements(cluster)
                .until(
                        "a flush",
                        () -> cluster.busiest().getReplicasList().stream()
                                .allMatch(replica -> replica.getLagEntries() == 0
                                        && replica.getSnapshotIndex() == replica.getCommitIndex()));
    }

    /** Changes one byte of a text in the files with these names, and returns in how many. */
    static int alter(NodeProcess node, String names, String text) throws IOException {
        int altered = 0;
        for (Path found : Directories.files(node.dataDirectory(), names)) {
            try (FileChannel file = FileChannel.open(found, StandardOpenOption.WRITE)) {
                int place = Files.readString(found, StandardCharsets.ISO_8859_1).indexOf(text);
                if (place >= 0) {
                    altered += file.write(ByteBuffer.wrap(new byte[] {'!'}), place);
                }
            } catch (NoSuchFileException e) {
                // The node has deleted it meanwhile.
            }
        }
        return altered;
    }
}
