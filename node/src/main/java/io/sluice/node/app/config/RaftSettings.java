package io.sluice.node.app.config;

import java.time.Duration;

/**
 * Settings of Raft, for all tablets of the node.
 *
 * @param electionTimeoutMin time without contact to the leader after which a follower may start an election
 * @param electionTimeoutMax upper limit of that randomized timeout
 * @param waitingBytesMax bytes of commands that may wait per led tablet; beyond it callers are told to back off
 * @param entriesInFlightMax maximum number of entries in flight per led tablet
 * @param unansweredMax how long an entry may be in flight before its callers are told that the outcome is unknown
 * @param snapshotEntries entries applied since the last snapshot that trigger the next one
 * @param snapshotLogBytes bytes of log applied since the last snapshot that trigger the next one
 * @param snapshotInterval time since the last snapshot that triggers the next one, if anything was applied
 * @param logEntriesKept entries kept in the log before the last snapshot, for followers that were offline
 * @param logBytesKept upper limit in bytes of the log kept for them
 * @param logBytesForFollowers bytes of log that a leader keeps while a reachable follower still needs them
 * @param freeBytesMin free disk space below which the node gives up leadership; reserved for operations that free space
 * @param slowDiskPause how long a node is given no leadership after its disk was slow or hung
 * @param replyThreads threads that deliver replies
 * @param closeMax how long a shutdown may wait for other nodes to take over leadership
 */
public record RaftSettings(
        Duration electionTimeoutMin,
        Duration electionTimeoutMax,
        DataSize waitingBytesMax,
        int entriesInFlightMax,
        Duration unansweredMax,
        int snapshotEntries,
        DataSize snapshotLogBytes,
        Duration snapshotInterval,
        int logEntriesKept,
        DataSize logBytesKept,
        DataSize logBytesForFollowers,
        DataSize freeBytesMin,
        Duration slowDiskPause,
        int replyThreads,
        Duration closeMax)
        implements Section {
    public RaftSettings {
        RangeCheck.range("electionTimeoutMin", electionTimeoutMin, "100ms", "60s");
        RangeCheck.range("electionTimeoutMax", electionTimeoutMax, "200ms", "120s");
        RangeCheck.holds(
                electionTimeoutMax.compareTo(electionTimeoutMin.plusMillis(100)) >= 0,
                "electionTimeoutMax",
                "must be at least 100ms above electionTimeoutMin (" + Durations.text(electionTimeoutMin)
                        + "), or the candidates collide");
        RangeCheck.range("waitingBytesMax", waitingBytesMax, "4MB", "1GB");
        RangeCheck.range("entriesInFlightMax", entriesInFlightMax, 1, 64);
        RangeCheck.range("unansweredMax", unansweredMax, "1s", "5m");
        RangeCheck.range("snapshotEntries", snapshotEntries, 100, 10_000_000);
        RangeCheck.range("snapshotLogBytes", snapshotLogBytes, "1MB", "64GB");
        RangeCheck.range("snapshotInterval", snapshotInterval, "1s", "7d");
        RangeCheck.range("logEntriesKept", logEntriesKept, 0, 10_000_000);
        RangeCheck.range("logBytesKept", logBytesKept, "16MB", "64GB");
        RangeCheck.range("logBytesForFollowers", logBytesForFollowers, "16MB", "1024GB");
        RangeCheck.range("freeBytesMin", freeBytesMin, "1MB", "1024GB");
        RangeCheck.range("slowDiskPause", slowDiskPause, "5s", "1d");
        RangeCheck.range("replyThreads", replyThreads, 1, 64);
        RangeCheck.range("closeMax", closeMax, "0ms", "60s");
    }

    static RaftSettings defaults() {
        return new RaftSettings(
                Duration.ofMillis(600),
                Duration.ofMillis(900),
                DataSize.ofMegabytes(32),
                1,
                Duration.ofSeconds(10),
                20_000,
                DataSize.ofMegabytes(64),
                Duration.ofSeconds(60),
                2_000,
                DataSize.ofMegabytes(64),
                DataSize.ofMegabytes(1_024),
                DataSize.ofMegabytes(256),
                Duration.ofMinutes(5),
                2,
                Duration.ofSeconds(3));
    }
}
