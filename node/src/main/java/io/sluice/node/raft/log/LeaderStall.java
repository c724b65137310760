package io.sluice.node.raft.log;

/**
 * Notices a leader that commits nothing although entries wait, whatever the cause. That includes one that does not
 * become ready, because its first entry waits. Time is counted in checks, one a second. For one thread only.
 */
public final class LeaderStall {
    /** Longer than it takes to replace a silent connection, and to send its appends again. */
    static final int CHECKS_MIN = 5;

    static final int CHECKS_MAX = 40;

    private long committedBefore = -1;
    private int checks;
    private int patience = CHECKS_MIN;

    /**
     * Returns whether the leader must step down. Until something commits, each further term gets twice the time, so
     * that a follower which is far behind can catch up.
     */
    public boolean check(boolean leads, long appended, long committed) {
        if (committed != committedBefore) {
            committedBefore = committed;
            patience = CHECKS_MIN;
            checks = 0;
        }
        checks = leads && appended > committed ? checks + 1 : 0;
        if (checks <= patience) {
            return false;
        }
        checks = 0;
        patience = Math.min(CHECKS_MAX, 2 * patience);
        return true;
    }
}
