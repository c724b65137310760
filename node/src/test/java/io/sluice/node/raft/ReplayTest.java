package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplayTest {
    private static final Duration WITHIN = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    /** A new term closes the open file at once, but the thread that renames it waits for the replay. */
    @Test
    void aRestartedReplicaReplaysAFileThatIsClosedAndNotYetRenamed() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            NodeId restarted = cluster.followers().get(0);
            cluster.proposeAnywhere();
            changeLeader(cluster, restarted);
            for (int i = 0; i < 2 * AppendThrottle.ENTRIES_MAX; i++) {
                cluster.proposeAnywhere();
            }
            long replayed = cluster.appliedIndex(cluster.leader());
            await().atMost(WITHIN).until(() -> cluster.appliedIndex(restarted) >= replayed);
            cluster.images.losing.set(true);
            cluster.stop(restarted);
            cluster.images.losing.set(false);

            cluster.applying.holdUp(restarted);
            cluster.start(restarted, LIMITS);
            RaftLog log = cluster.log(restarted);
            await().atMost(WITHIN).until(() -> log.getLastCommittedIndex() >= replayed);
            appendTo(cluster, log);
            changeLeader(cluster, restarted);
            long last = appendTo(cluster, log);
            cluster.applying.goOn();

            await().atMost(WITHIN).until(() -> cluster.appliedIndex(restarted) >= last || !cluster.fatal.isEmpty());
            assertThat(cluster.fatal).isEmpty();
        }
    }

    /** Returns the index of a new entry, once a follower's log has taken it. */
    private static long appendTo(TestCluster cluster, RaftLog log) {
        cluster.proposeAnywhere();
        long index = cluster.appliedIndex(cluster.leader());
        await().atMost(WITHIN).until(() -> log.getNextIndex() > index);
        return index;
    }

    private static void changeLeader(TestCluster cluster, NodeId except) {
        NodeId next = cluster.followers().stream()
                .filter(node -> !node.equals(except))
                .findFirst()
                .orElseThrow();
        await().atMost(WITHIN).ignoreExceptions().until(() -> {
            cluster.host(cluster.leader()).transfer(TABLET, next).join();
            return cluster.leader().equals(next);
        });
    }
}
