package io.sluice.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.TestCluster;
import io.sluice.node.raft.api.RaftLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Segments of 100 entries and 10 bytes; 250 entries or 50 bytes are kept, and 80 bytes for followers. */
class LogRetentionTest {
    private static final long FLUSHED = 1_050;
    private static final long ENTRIES_KEPT = 250;
    private static final long SILENT_MILLIS_MAX = 1_000;

    private final AtomicBoolean diskLow = new AtomicBoolean();
    private final LogRetention retention = retention(ENTRIES_KEPT, 50);

    @Test
    void keepsSoManyEntriesBelowTheFlush() {
        assertThat(lastPurgeable(log(0, 10), FLUSHED, List.of())).hasValue(799);
        assertThat(retention.keepsMore()).isFalse();
    }

    @Test
    void keepsNoMoreBytesThanAllowedHoweverFewEntriesTheyAre() {
        assertThat(retention(1_000_000, 50).lastPurgeable(log(0, 10), FLUSHED, List.of(), Long.MAX_VALUE))
                .hasValue(499);
    }

    @Test
    void keepsWhatIsNotFlushed() {
        assertThat(lastPurgeable(log(0, 10), 98, List.of())).isEmpty();
        assertThat(lastPurgeable(log(0, 10), 400, List.of())).hasValue(399);
    }

    @Test
    void keepsTheLastFlushedEntrySoThatTheLogIsNeverEmpty() {
        assertThat(retention(0, 0).lastPurgeable(log(0, 4), 399, List.of(), 0)).hasValue(299);
    }

    @Test
    void keepsWhatAFollowerLacksWhileItAnswers() {
        assertThat(lastPurgeable(log(0, 10), FLUSHED, List.of(follower(0, 450))))
                .hasValue(399);
        assertThat(retention.keepsMore()).isTrue();
        assertThat(lastPurgeable(log(0, 10), FLUSHED, List.of(follower(SILENT_MILLIS_MAX + 1, 450))))
                .hasValue(799);
    }

    @Test
    void keepsWhatFollowsACheckpointWhileItTravels() {
        retention.checkpointGiven(620);
        List<Follower> behind = List.of(follower(0, 5), follower(0, 1_040));

        assertThat(lastPurgeable(log(3, 10), FLUSHED, behind)).hasValue(599);
        assertThat(lastPurgeable(log(6, 10), FLUSHED, behind)).isEmpty();
        assertThat(lastPurgeable(log(6, 10), FLUSHED, List.of(follower(0, 1_045))))
                .as("once nobody is behind the log")
                .hasValue(799);
    }

    @Test
    void keepsForFollowersNoMoreEntriesThanTheHeapBears() {
        List<Follower> lacking = List.of(follower(0, 350));

        assertThat(retention.lastPurgeable(log(0, 5), 999, lacking, 601)).hasValue(299);
        assertThat(retention.lastPurgeable(log(0, 5), 999, lacking, 600)).hasValue(399);
    }

    @Test
    void noSettingKeepsMoreEntriesThanTheHeapBears() {
        assertThat(retention(1_000_000, 1_000).lastPurgeable(log(0, 10), 999, List.of(), 600))
                .hasValue(399);
    }

    @Test
    void keepsForFollowersNoMoreBytesThanAllowedAndNothingOnAFullDisk() {
        List<Follower> lacking = List.of(follower(0, 10));

        assertThat(lastPurgeable(log(0, 10), FLUSHED, lacking)).hasValue(199);
        diskLow.set(true);
        assertThat(lastPurgeable(log(0, 10), FLUSHED, lacking)).hasValue(799);
        assertThat(retention.keepsMore()).isFalse();
    }

    @Test
    void aStartReadsNoMoreThanWouldBeKept(@TempDir Path folder) throws IOException {
        for (LogRetention.Segment each : log(0, 10)) {
            Files.write(folder.resolve(each.path()), new byte[(int) each.bytes()]);
        }
        Files.write(folder.resolve("log_inprogress_1000"), new byte[10]);
        Files.write(folder.resolve("raft-meta"), new byte[10]);

        retention.trim(folder, FLUSHED);

        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left.map(path -> path.getFileName().toString()))
                    .containsExactlyInAnyOrder("log_800-899", "log_900-999", "log_inprogress_1000", "raft-meta");
        }
    }

    private OptionalLong lastPurgeable(List<LogRetention.Segment> closed, long flushed, List<Follower> followers) {
        return retention.lastPurgeable(closed, flushed, followers, Long.MAX_VALUE);
    }

    private LogRetention retention(long entries, long bytes) {
        RaftLimits defaults = TestCluster.LIMITS;
        RaftLimits limits = new RaftLimits(
                defaults.waitingBytesMax(),
                defaults.entriesInFlightMax(),
                defaults.unansweredMax(),
                defaults.snapshotEntries(),
                defaults.snapshotLogBytes(),
                defaults.snapshotInterval(),
                entries,
                defaults.freeBytesMin(),
                defaults.replyThreads(),
                defaults.closeMax());
        return new LogRetention(limits.withLogKept(bytes, 80, Duration.ofMillis(SILENT_MILLIS_MAX)), diskLow::get);
    }

    private static Follower follower(long silentMillis, long match) {
        return new Follower(new NodeId("n2"), silentMillis, match, match + 1);
    }

    /** Closed segments, by the hundreds that they hold. */
    private static List<LogRetention.Segment> log(long first, long end) {
        return LongStream.range(first, end)
                .mapToObj(i -> new LogRetention.Segment(
                        Path.of("log_" + i * 100 + "-" + (i * 100 + 99)), i * 100, i * 100 + 99, 10))
                .toList();
    }
}
