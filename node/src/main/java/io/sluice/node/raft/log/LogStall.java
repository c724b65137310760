package io.sluice.node.raft.log;

/**
 * Notices a log whose disk takes no more writes. Ratis commits nothing that the leader has not synced itself, and keeps
 * sending heartbeats, so such a leader would stop its tablet for as long as the disk hangs.
 */
public final class LogStall {
    /** Consecutive checks, one a second; longer than an fsync takes on a busy disk. */
    private static final int CHECKS_MAX = 3;

    private long syncedBefore = -1;
    private int checks;

    /** Returns whether the log is stalled. */
    public boolean check(long appended, long synced) {
        checks = appended > synced && synced == syncedBefore ? checks + 1 : 0;
        syncedBefore = synced;
        return checks >= CHECKS_MAX;
    }
}
