package io.sluice.node.raft.log;

import io.sluice.node.raft.api.RaftLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides how much of a replica's log is kept after its rows were flushed. Normally this is enough for followers with
 * short absences, limited by entries and bytes. A leader keeps more while a responsive follower still lacks it, and
 * keeps the entries after a checkpoint that is being sent: otherwise the follower would need another checkpoint right
 * after this one. The additional log has its own limit in bytes, and is dropped when the disk is nearly full. Only
 * whole closed segments are deleted, and never the one with the last flushed entry: it may be the last of the log, and
 * {@link LogGuard} takes an empty log for a lost one. Thread-safe.
 */
public final class LogRetention {
    /** Remembered positions of served checkpoints; a node serves two at a time. */
    private static final int CHECKPOINTS_MAX = 16;

    private static final Pattern CLOSED = Pattern.compile("log_([0-9]+)-([0-9]+)");

    private final RaftLimits limits;
    private final BooleanSupplier diskLow;
    private final TreeSet<Long> checkpoints = new TreeSet<>();
    private volatile boolean keepsMore;
    private volatile long requestedFlushIndex = -1;

    private final LogReaders readers = new LogReaders(System::nanoTime);

    public LogRetention(RaftLimits limits, BooleanSupplier diskLow) {
        this.limits = limits;
        this.diskLow = diskLow;
    }

    /** A closed segment of the log, with the indexes of its first and last entry and its size. */
    record Segment(Path path, long first, long last, long bytes) {}

    /** Lists the closed segments in log order. Ratis may delete some of them concurrently. */
    static List<Segment> segments(Path log) throws IOException {
        List<Segment> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(log)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Matcher name = CLOSED.matcher(file.getFileName().toString());
                if (name.matches()) {
                    add(found, file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
                }
            }
        }
        found.sort(Comparator.comparingLong(Segment::first));
        return found;
    }

    private static void add(List<Segment> found, Path file, long first, long last) throws IOException {
        try {
            found.add(new Segment(file, first, last, Files.size(file)));
        } catch (NoSuchFileException e) {
            // purged after it was listed
        }
    }

    /** Records that a follower is being sent a checkpoint which reflects the log at least up to this index. */
    public synchronized void checkpointGiven(long index) {
        checkpoints.add(index);
        if (checkpoints.size() > CHECKPOINTS_MAX) {
            checkpoints.pollFirst();
        }
    }

    /** Whether the last decision kept more log than normal. */
    public boolean keepsMore() {
        return keepsMore;
    }

    /** Asks that the rows be flushed through an index soon, because the log up to there must go. */
    void requestFlush(long index) {
        requestedFlushIndex = index;
    }

    public boolean wantsFlushAfter(long flushed) {
        return requestedFlushIndex > flushed;
    }

    /**
     * Index of the last entry that may be deleted; empty if all must stay.
     *
     * @param closed the closed segments in log order
     * @param flushed index up to which the rows are on disk
     * @param followers the leader's followers; empty on a replica that does not lead
     * @param keptEntriesMax flushed entries for whose index the heap has room
     */
    synchronized OptionalLong lastPurgeable(
            List<Segment> closed, long flushed, List<Follower> followers, long keptEntriesMax) {
        if (closed.isEmpty()) {
            keepsMore = false;
            return OptionalLong.empty();
        }
        long lacked = diskLow.getAsBoolean()
                ? Long.MAX_VALUE
                : Math.min(firstLacked(closed.get(0).first(), followers), readers.firstNeeded());
        long bytes = 0;
        boolean more = false;
        for (int i = closed.size() - 1; i >= 0; i--) {
            Segment segment = closed.get(i);
            bytes += segment.bytes();
            boolean fitsHeap = flushed - segment.last() < keptEntriesMax;
            if (segment.last() >= flushed || (fitsHeap && isUsual(segment, flushed, bytes))) {
                continue;
            }
            if (segment.last() < lacked || !fitsHeap || bytes > limits.logBytesForFollowers()) {
                keepsMore = more;
                return OptionalLong.of(segment.last());
            }
            more = true;
        }
        keepsMore = more;
        return OptionalLong.empty();
    }

    private boolean isUsual(Segment segment, long flushed, long bytes) {
        return segment.last() > flushed - limits.logEntriesKept() && bytes <= limits.logBytesKept();
    }

    /**
     * Index of the first entry that a follower lacks. A follower that is behind the start of the log continues after
     * its checkpoint.
     */
    private long firstLacked(long logStart, List<Follower> followers) {
        checkpoints.headSet(logStart - 1).clear();
        long first = Long.MAX_VALUE;
        boolean behind = false;
        for (Follower follower : followers) {
            if (follower.silentMillis() > limits.followerSilentMax().toMillis()) {
                continue;
            }
            if (follower.match() + 1 >= logStart) {
                first = Math.min(first, follower.match() + 1);
            } else {
                behind = true;
            }
        }
        if (!behind) {
            checkpoints.clear();
        }
        return checkpoints.isEmpty() ? first : Math.min(first, checkpoints.first() + 1);
    }

    /** Deletes unneeded entries before the log is opened, because Ratis reads the whole log at startup. */
    public void trim(Path log, long flushed) throws IOException {
        List<Segment> closed = segments(log);
        OptionalLong last = lastPurgeable(closed, flushed, List.of(), Long.MAX_VALUE);
        if (last.isPresent()) {
            for (Segment segment : closed) { // oldest first, so that a crash leaves no gap
                if (segment.last() <= last.getAsLong()) {
                    Files.deleteIfExists(segment.path());
                }
            }
        }
        LogCut.before(log, flushed - limits.logEntriesKept());
    }

    public LogReaders readers() {
        return readers;
    }
}
