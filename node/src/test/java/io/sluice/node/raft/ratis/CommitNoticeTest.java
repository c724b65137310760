package io.sluice.node.raft.ratis;

import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class CommitNoticeTest {
    @TempDir
    private Path folder;

    /** With a heartbeat every two seconds, waiting for one after each write would take twice the timeout. */
    @Test
    @Timeout(50)
    void followersApplyALoneEntryWithoutWaitingForTheNextHeartbeat() throws Exception {
        try (TestCluster cluster =
                new TestCluster(folder, TestCluster::withLongTimeouts).startAll(TestCluster.LIMITS)) {
            for (int write = 0; write < 50; write++) {
                cluster.proposeAnywhere();
                long applied = cluster.appliedIndex(cluster.leader());
                for (NodeId follower : cluster.followers()) {
                    await().pollInterval(Duration.ofMillis(5)).until(() -> cluster.appliedIndex(follower) >= applied);
                }
            }
        }
    }
}
