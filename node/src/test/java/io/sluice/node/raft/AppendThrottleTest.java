package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.api.RaftLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A log does not run away from its rows, for Ratis keeps in the heap what is between them. */
@Tag("ci")
@Timeout(120)
class AppendThrottleTest {
    private static final int ENTRIES = 600;
    private static final int ENTRY_BYTES = 100_000;

    /** An fsync takes up to 128 entries, and one or two may begin before it is known that the first are committed. */
    private static final int AHEAD_MAX = 400;

    /** What may come with the append that fills the heap's share. */
    private static final long APPEND_BYTES = 5L << 20;

    /** More than Ratis's queue of writes takes by default, which is 4,096. */
    private static final int SMALL_ENTRIES = 16_000;

    private final AppendThrottle brake = new AppendThrottle();

    @Test
    void waitsUntilTheRowsAreNear() {
        CompletableFuture<Void> wait = brake.awaitApplied(100, () -> 100 - AppendThrottle.ENTRIES_MAX - 3);

        brake.applied(100 - AppendThrottle.ENTRIES_MAX - 1);
        assertThat(wait).isNotDone();
        brake.applied(100 - AppendThrottle.ENTRIES_MAX);

        assertThat(wait).isCompleted();
        assertThat(brake.awaitApplied(100, () -> 100 - AppendThrottle.ENTRIES_MAX))
                .isCompleted();
    }

    @Test
    void aLeaderKeepsLittleOnItsHeapForAFollowerThatAnswersButIsBehind(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder, TestCluster::withLongTimeouts).startAll(LIMITS)) {
            NodeId leader = cluster.leader();
            NodeId slow = cluster.followers().get(0);
            cluster.applying.holdUp(slow);
            for (int i = 0; i < 4 * AppendThrottle.ENTRIES_MAX; i++) {
                cluster.propose(leader, 400_000).join();
            }

            await().atMost(30, TimeUnit.SECONDS).until(() -> CachedEntries.bytes(cluster.log(leader)) <= 4 << 20);

            cluster.applying.goOn();
            await().atMost(30, TimeUnit.SECONDS)
                    .until(() -> cluster.appliedIndex(slow) == cluster.appliedIndex(leader));
            assertThat(cluster.fatal).isEmpty();
        }
    }

    @Test
    void nothingWaitsForWhatIsNoMore() {
        CompletableFuture<Void> first = brake.awaitApplied(100, () -> 0);
        CompletableFuture<Void> second = brake.awaitApplied(200, () -> 0);

        assertThat(first).isCompleted();
        brake.release();
        assertThat(second).isCompleted();
    }

    @Test
    void aFollowerThatCatchesUpAppendsNoFasterThanItApplies(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            NodeId away = cluster.followers().get(0);
            cluster.stop(away);
            for (int i = 0; i < ENTRIES; i++) {
                cluster.proposeAnywhere(1, ENTRY_BYTES);
            }

            cluster.applying.holdUp(away);
            cluster.start(away, LIMITS);

            await().atMost(20, TimeUnit.SECONDS).until(() -> cluster.flushedIndex(away) > AppendThrottle.ENTRIES_MAX);
            await().during(Duration.ofSeconds(5))
                    .atMost(20, TimeUnit.SECONDS)
                    .until(() -> cluster.flushedIndex(away) - cluster.appliedIndex(away) < AHEAD_MAX
                            && cluster.unappliedBytes(away) < AppendThrottle.BYTES_MAX + APPEND_BYTES);
            cluster.applying.goOn();
            await().atMost(15, TimeUnit.SECONDS)
                    .until(() -> cluster.appliedIndex(away) == cluster.appliedIndex(cluster.leader()));
            assertThat(cluster.fatal).isEmpty();
            assertThat(cluster.host(away).replica(TABLET)).isPresent();
        }
    }

    @Test
    void aFollowerThatMissedManySmallEntriesCatchesUp(@TempDir Path folder) throws Exception {
        RaftLimits limits = LIMITS.withEntriesInFlightMax(32);
        try (TestCluster cluster = new TestCluster(folder).startAll(limits)) {
            NodeId away = cluster.followers().get(0);
            for (int i = 0; i < 2 * AppendThrottle.ENTRIES_MAX; i++) {
                cluster.proposeAnywhere();
            }
            cluster.images.losing.set(true); // as a kill: there are entries to apply again
            cluster.stop(away);
            cluster.images.losing.set(false);
            for (int i = 0; i < SMALL_ENTRIES; i += 32) {
                cluster.proposeAnywhere(32, 300);
            }

            cluster.applying.holdUp(away);
            cluster.start(away, limits);
            long queued = 4_096L * AppendThrottle.OVERHEAD_BYTES;
            await().atMost(20, TimeUnit.SECONDS).until(() -> cluster.unappliedBytes(away) > queued);
            cluster.applying.goOn();

            await().atMost(30, TimeUnit.SECONDS)
                    .until(() -> cluster.appliedIndex(away) == cluster.appliedIndex(cluster.leader()));
            assertThat(cluster.fatal).isEmpty();
        }
    }
}
