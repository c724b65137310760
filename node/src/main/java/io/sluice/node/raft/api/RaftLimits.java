package io.sluice.node.raft.api;

import java.time.Duration;

/**
 * Limits of Raft that an operator can change.
 *
 * @param waitingBytesMax waiting commands per led tablet, in bytes including object overhead
 * @param entriesInFlightMax entries in flight per led tablet; more of them make each one smaller
 * @param unansweredMax how long an entry may be in flight before its callers are told that the outcome is unknown
 * @param snapshotEntries applied entries after which the rows are flushed
 * @param snapshotLogBytes applied bytes of log after which the rows are flushed
 * @param snapshotInterval time after which the rows are flushed if anything was applied
 * @param logEntriesKept flushed entries that are kept for followers that were away
 * @param logBytesKept maximum bytes of log kept for them; a start reads this much, plus all that is not flushed
 * @param logBytesForFollowers maximum bytes of log that a leader keeps while a responsive follower lacks them
 * @param followerSilentMax silence after which no log is kept for a follower
 * @param freeBytesMin free disk space below which the node gives up its leaderships; a reserve for commands that free
 *     space
 * @param replyThreads number of threads that complete futures and call the listener
 * @param closeMax how long closing may wait for other nodes to take over leadership
 * @param standstillMax how long a replica may apply none of its own committed entries before the process ends
 */
public record RaftLimits(
        long waitingBytesMax,
        int entriesInFlightMax,
        Duration unansweredMax,
        long snapshotEntries,
        long snapshotLogBytes,
        Duration snapshotInterval,
        long logEntriesKept,
        long logBytesKept,
        long logBytesForFollowers,
        Duration followerSilentMax,
        long freeBytesMin,
        int replyThreads,
        Duration closeMax,
        Duration standstillMax) {
    /** Creates limits with the default log retention for followers and the default standstill time. */
    public RaftLimits(
            long waitingBytesMax,
            int entriesInFlightMax,
            Duration unansweredMax,
            long snapshotEntries,
            long snapshotLogBytes,
            Duration snapshotInterval,
            long logEntriesKept,
            long freeBytesMin,
            int replyThreads,
            Duration closeMax) {
        this(
                waitingBytesMax,
                entriesInFlightMax,
                unansweredMax,
                snapshotEntries,
                snapshotLogBytes,
                snapshotInterval,
                logEntriesKept,
                64L << 20,
                1L << 30,
                Duration.ofSeconds(60),
                freeBytesMin,
                replyThreads,
                closeMax,
                Duration.ofSeconds(60));
    }

    /** Defaults for a node with a few tablets. */
    public static RaftLimits defaults() {
        return new RaftLimits(
                32L << 20,
                1,
                Duration.ofSeconds(10),
                20_000,
                64L << 20,
                Duration.ofSeconds(60),
                2_000,
                256L << 20,
                2,
                Duration.ofSeconds(3));
    }

    /** Copy with this limit on entries in flight. */
    public RaftLimits withEntriesInFlightMax(int entries) {
        return new RaftLimits(
                waitingBytesMax,
                entries,
                unansweredMax,
                snapshotEntries,
                snapshotLogBytes,
                snapshotInterval,
                logEntriesKept,
                logBytesKept,
                logBytesForFollowers,
                followerSilentMax,
                freeBytesMin,
                replyThreads,
                closeMax,
                standstillMax);
    }

    /** Copy with these limits on the log that is kept for followers. */
    public RaftLimits withLogKept(long bytes, long bytesForFollowers, Duration silentMax) {
        return new RaftLimits(
                waitingBytesMax,
                entriesInFlightMax,
                unansweredMax,
                snapshotEntries,
                snapshotLogBytes,
                snapshotInterval,
                logEntriesKept,
                bytes,
                bytesForFollowers,
                silentMax,
                freeBytesMin,
                replyThreads,
                closeMax,
                standstillMax);
    }

    /** Copy with this limit on a standstill. */
    public RaftLimits withStandstillMax(Duration time) {
        return new RaftLimits(
                waitingBytesMax,
                entriesInFlightMax,
                unansweredMax,
                snapshotEntries,
                snapshotLogBytes,
                snapshotInterval,
                logEntriesKept,
                logBytesKept,
                logBytesForFollowers,
                followerSilentMax,
                freeBytesMin,
                replyThreads,
                closeMax,
                time);
    }
}
