package io.sluice.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.Reply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.raft.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class ConfirmedReadsTest {
    private static final Query COUNT = new QueueQuery.Peek(new ResourceId(1));

    /** With a heartbeat every two seconds, waiting for one in each round would take several times the timeout. */
    @Test
    @Timeout(60)
    void oneFollowerConfirmsReadsWithoutWaitingForTheNextHeartbeat(@TempDir Path folder) throws Exception {
        try (TestCluster cluster =
                new TestCluster(folder, TestCluster::withLongTimeouts).startAll(TestCluster.LIMITS)) {
            cluster.proposeAnywhere();
            NodeId leader = cluster.leader();
            cluster.stop(cluster.followers().get(0));
            for (int round = 0; round < 200; round++) {
                var write = cluster.propose(leader, 10);
                cluster.host(leader).query(TestCluster.TABLET, COUNT).get();
                Reply written = write.get();

                // The first may be confirmed by the notice of the commit, the second needs a request of its own.
                for (int read = 0; read < 2; read++) {
                    assertThat(cluster.host(leader)
                                    .query(TestCluster.TABLET, COUNT)
                                    .get())
                            .isEqualTo(written);
                }
            }
        }
    }

    @Test
    @Timeout(60)
    void aSlowReadHoldsUpNoWrite(@TempDir Path folder) throws Exception {
        Thread caller = Thread.currentThread();
        CompletableFuture<Boolean> held = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try (TestCluster cluster =
                new TestCluster(folder, TestCluster::withLongTimeouts).startAll(TestCluster.LIMITS)) {
            cluster.proposeAnywhere();
            NodeId leader = cluster.leader();
            // A read that has ended before its callback is added holds no thread of the node.
            while (!held.isDone()) {
                var read = cluster.host(leader).query(TestCluster.TABLET, COUNT).thenRun(() -> {
                    if (!Thread.currentThread().equals(caller)) {
                        held.complete(true);
                        released.join();
                    }
                });
                CompletableFuture.anyOf(read, held).get();
            }

            assertThat(cluster.propose(leader, 10)).succeedsWithin(Duration.ofSeconds(20));
        } finally {
            released.complete(true);
        }
    }
}
