package io.sluice.node.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Bounds how far a replica's log is ahead of its rows. Ratis keeps each entry in the heap from its append until it is
 * applied, without a limit. A node that was away receives the missed entries faster than it can apply them: several
 * hundred megabytes within seconds.
 *
 * <p>The first measure is to acknowledge log writes no faster than entries are applied, so that the leader sends no
 * more. This blocks the thread that writes the log. It cannot deadlock: it waits only for committed entries, which are
 * applied without any further append, and Ratis's write queue is unbounded, so no append waits for that thread while
 * holding the lock that applying needs. A leader that gets no acknowledgement in time sends more anyway, so appends
 * beyond {@link #BYTES_MAX} are refused, see {@link RaftRequests}. Thread-safe.
 */
final class AppendThrottle {
    /** Committed entries that may be unapplied while later ones are fsynced; an entry has at most a few megabytes. */
    static final long ENTRIES_MAX = 16;

    /** Unapplied bytes in the heap beyond which appends are refused; more than a leader has in flight to it. */
    static final long BYTES_MAX = 32L << 20;

    /** Estimated heap overhead of the objects around an entry. */
    static final int OVERHEAD_BYTES = 1_024;

    private final Deque<Unapplied> unapplied = new ArrayDeque<>();
    private long unappliedBytes;
    private long target;
    private @Nullable CompletableFuture<Void> held;

    private record Unapplied(long index, long bytes) {}

    /** Counts an entry that was added to the heap. An entry that was counted at its append is not counted again. */
    synchronized void appended(long index, int bytes) {
        if (!unapplied.isEmpty() && unapplied.getLast().index() >= index) {
            return;
        }
        Unapplied added = new Unapplied(index, (long) bytes + OVERHEAD_BYTES);
        unapplied.addLast(added);
        unappliedBytes += added.bytes();
    }

    /** Removes the entries from this index on, which were truncated from the log. */
    synchronized void truncated(long index) {
        while (!unapplied.isEmpty() && unapplied.getLast().index() >= index) {
            unappliedBytes -= unapplied.removeLast().bytes();
        }
    }

    /** Whether appends must be refused until more entries are applied. */
    synchronized boolean isFull() {
        return unappliedBytes >= BYTES_MAX;
    }

    /** Heap bytes of entries that are appended but not applied. */
    synchronized long unappliedBytes() {
        return unappliedBytes;
    }

    /**
     * Completes when at most {@link #ENTRIES_MAX} committed entries are unapplied. A new call completes the future of
     * the previous one.
     *
     * @param applied index of the last applied entry; read under the lock, so that no concurrent progress is missed
     */
    synchronized CompletableFuture<Void> awaitApplied(long committed, LongSupplier applied) {
        release();
        target = committed - ENTRIES_MAX;
        if (applied.getAsLong() >= target) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> wait = new CompletableFuture<>();
        held = wait;
        return wait;
    }

    /** Records that the rows reflect the log up to this index. */
    synchronized void applied(long index) {
        while (!unapplied.isEmpty() && unapplied.getFirst().index() <= index) {
            unappliedBytes -= unapplied.removeFirst().bytes();
        }
        if (held != null && index >= target) {
            release();
        }
    }

    /** Completes a pending wait, because nothing more will be applied. */
    synchronized void release() {
        CompletableFuture<Void> over = held;
        held = null;
        if (over != null) {
            over.complete(null);
        }
    }
}
