package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.api.CheckpointSource;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.api.RaftLimits;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.ratis.RecoveryTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The log that follows a checkpoint is there when the checkpoint has arrived, however much is written meanwhile. */
@Tag("ci")
@Timeout(120)
class CheckpointTravelTest {
    private static final int ENTRY_BYTES = 900_000;

    /** Fill a segment of the log, 8 MB, and close it. */
    private static final int SEGMENT_ENTRIES = 10;

    /** Keeps nothing that no follower lacks, and flushes every second. */
    private static final RaftLimits LIMITS = new RaftLimits(
                    4L << 20,
                    1,
                    Duration.ofSeconds(10),
                    1_000_000,
                    1L << 40,
                    Duration.ofSeconds(1),
                    0,
                    1,
                    1,
                    Duration.ofSeconds(2))
            .withLogKept(0, 1L << 30, Duration.ofSeconds(1));

    @Test
    void aFollowerNeedsOneCheckpointWhileTheLogGoesOn(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            NodeId leader = cluster.leader();
            NodeId away = cluster.followers().get(0);
            cluster.stop(away);
            while (RecoveryTest.holdsFirstSegment(cluster, leader)) {
                writeSegment(cluster, leader);
            }

            AtomicInteger fetches = new AtomicInteger();
            RaftParts parts = cluster.parts(away);
            CheckpointSource slow = (from, tablet, into, own, downloads) -> {
                LogPosition position = parts.checkpoints().fetch(from, tablet, into, own, downloads);
                if (fetches.incrementAndGet() <= 3) { // a log that is not kept would have this go on for ever
                    writeSegment(cluster, from);
                }
                return position;
            };
            cluster.start(away, LIMITS, fetchingFrom(slow, parts));

            await().atMost(60, TimeUnit.SECONDS)
                    .until(() -> cluster.appliedIndex(away) == cluster.appliedIndex(leader));
            assertThat(fetches).hasValue(1);
            assertThat(cluster.fatal).isEmpty();
        }
    }

    @Test
    void aCheckpointIsInstalledAlthoughItsLeaderIsGoneAndTheNextHasALongerLog(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            NodeId leader = cluster.leader();
            NodeId away = cluster.followers().get(0);
            NodeId next = cluster.followers().get(1);
            cluster.stop(next);
            cluster.start(next, TestCluster.LIMITS); // keeps its whole log
            cluster.stop(away);
            cluster.proposeAnywhere();
            if (!cluster.leader().equals(leader)) {
                cluster.host(next).transfer(TABLET, leader).join();
                await().until(() -> cluster.host(leader).leads(TABLET));
            }
            while (RecoveryTest.holdsFirstSegment(cluster, leader)) {
                writeSegment(cluster, leader);
            }
            RaftParts parts = cluster.parts(away);
            CheckpointSource lastAct = (from, tablet, into, own, downloads) -> {
                LogPosition position = parts.checkpoints().fetch(from, tablet, into, own, downloads);
                cluster.stop(from);
                return position;
            };

            cluster.start(away, LIMITS, fetchingFrom(lastAct, parts));

            await().atMost(60, TimeUnit.SECONDS)
                    .until(() -> cluster.heard.contains(away + " installed") || !cluster.fatal.isEmpty());
            assertThat(cluster.fatal).isEmpty();
            assertThat(cluster.hosts).containsOnlyKeys(away, next);
            assertThat(cluster.proposeAnywhere()).isPositive();
        }
    }

    private static RaftParts fetchingFrom(CheckpointSource source, RaftParts parts) {
        return new RaftParts(
                parts.machines(),
                parts.stores(),
                parts.listener(),
                source,
                parts.clockMillis(),
                parts.meters(),
                parts.fatal());
    }

    /** While Ratis sets them again a replica has no voters, and closes itself if its election timer fires. */
    @Test
    void aFollowerThatNeedsACheckpointDoesNotSetTheSameVotersAgain(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            NodeId leader = cluster.leader();
            NodeId away = cluster.followers().get(0);
            cluster.proposeAnywhere();
            await().atMost(60, TimeUnit.SECONDS).until(() -> cluster.appliedIndex(away) > 0);
            cluster.stop(away);
            StoredVoters before = StoredVoters.of(cluster.directory(away));
            while (RecoveryTest.holdsFirstSegment(cluster, leader)) {
                writeSegment(cluster, leader);
            }

            cluster.start(away, LIMITS);

            await().atMost(60, TimeUnit.SECONDS)
                    .until(() -> cluster.appliedIndex(away) == cluster.appliedIndex(leader));
            StoredVoters after = StoredVoters.of(cluster.directory(away));
            if (after.index() == before.index()) { // otherwise there was an election, which stores them too
                assertThat(after).isEqualTo(before);
            }
            assertThat(cluster.fatal).isEmpty();
        }
    }

    private record StoredVoters(long index, FileTime written) {
        static StoredVoters of(Path node) throws IOException {
            try (Stream<Path> groups = Files.list(node)) {
                Path file = groups.map(group -> group.resolve("current/raft-meta.conf"))
                        .filter(Files::exists)
                        .findFirst()
                        .orElseThrow();
                return new StoredVoters(
                        LogEntryProto.parseFrom(Files.readAllBytes(file)).getIndex(), Files.getLastModifiedTime(file));
            }
        }
    }

    /** Writes as much as a segment holds, and waits until the rows are flushed and the log below was looked at. */
    private static void writeSegment(TestCluster cluster, NodeId leader) {
        for (int i = 0; i < SEGMENT_ENTRIES; i++) {
            cluster.proposeAnywhere(1, ENTRY_BYTES);
        }
        long written = cluster.appliedIndex(leader);
        await().atMost(30, TimeUnit.SECONDS)
                .until(() -> cluster.host(leader).replica(TABLET).orElseThrow().snapshotIndex() >= written);
    }

    @Test
    void aFollowerWhoseRowsEndRightBeforeTheLeadersLogCatchesUp(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            NodeId away = cluster.leader();
            cluster.proposeMany(away, 3, 10);
            List<NodeId> others = cluster.followers();
            others.forEach(cluster::stop); // so that the leader cannot hand over
            cluster.stop(away); // flushes its rows, and the next term begins a new segment
            for (NodeId other : others) {
                cluster.start(other, LIMITS);
            }
            await().atMost(60, TimeUnit.SECONDS)
                    .until(() -> cluster.proposeAnywhere() > 0
                            && !RecoveryTest.holdsFirstSegment(cluster, cluster.leader()));

            cluster.start(away, LIMITS);

            await().atMost(30, TimeUnit.SECONDS)
                    .until(() -> cluster.appliedIndex(away) == cluster.appliedIndex(cluster.leader()));
            assertThat(cluster.fatal).isEmpty();
        }
    }
}
