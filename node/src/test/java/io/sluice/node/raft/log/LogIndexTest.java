package io.sluice.node.raft.log;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.TestCluster;
import io.sluice.node.raft.api.FileVerdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogIndexTest {
    private static final Duration WITHIN = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    @Test
    @Tag("ci")
    void aFileOfSmallEntriesEndsAtTheirNumber() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, TestCluster::withLongTimeouts).startAll(LIMITS)) {
            NodeId leader = cluster.leader();
            while (cluster.appliedIndex(leader) <= LogIndex.FILE_ENTRIES_MAX) {
                cluster.propose(leader, 1).join();
            }

            for (NodeId node : cluster.peers.keySet()) {
                await().atMost(WITHIN).until(() -> closedEntries(cluster, node) > LogIndex.FILE_ENTRIES_MAX / 2);
            }
        }
    }

    @Test
    void closingFilesBetweenAppendsLosesNoEntry() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            long tally = cluster.proposeAnywhere();
            NodeId away = cluster.followers().get(0);
            cluster.stop(away);
            for (int i = 0; i < 20; i++) {
                var sent = cluster.propose(cluster.leader(), 1);
                cluster.hosts.keySet().forEach(node -> CachedEntries.closeFileAt(cluster.log(node), 1));
                var unused = sent.exceptionally(deposed -> null).join();
            }
            cluster.start(away, LIMITS);
            tally = Math.max(tally, cluster.proposeAnywhere());
            long last = cluster.appliedIndex(cluster.leader());
            List<NodeId> nodes = List.copyOf(cluster.peers.keySet());
            for (NodeId node : nodes) {
                await().atMost(WITHIN).until(() -> cluster.appliedIndex(node) >= last);
                CachedEntries.closeFileAt(cluster.log(node), 1);
                await().atMost(WITHIN).until(() -> closedEntries(cluster, node) > last);
                assertThat(new LogRepair(division(cluster, node), new LogRetention(LIMITS, () -> false)).step(last, 0))
                        .isEqualTo(FileVerdict.WHOLE);
            }

            nodes.forEach(cluster::stop);
            for (NodeId node : nodes) {
                cluster.start(node, LIMITS);
            }

            assertThat(cluster.proposeAnywhere()).isGreaterThan(tally);
            assertThat(cluster.fatal).isEmpty();
        }
    }

    private static long closedEntries(TestCluster cluster, NodeId node) throws IOException {
        Path log = division(cluster, node)
                .getRaftStorage()
                .getStorageDir()
                .getCurrentDir()
                .toPath();
        return LogRetention.segments(log).stream()
                .mapToLong(file -> file.last() - file.first() + 1)
                .sum();
    }

    private static RaftServer.Division division(TestCluster cluster, NodeId node) {
        return Objects.requireNonNull(
                cluster.host(node).hosted(TABLET).orElseThrow().stateMachine().division());
    }
}
