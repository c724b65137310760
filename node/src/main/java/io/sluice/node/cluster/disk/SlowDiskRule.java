package io.sluice.node.cluster.disk;

import io.sluice.peer.v1.StatusResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides whether this node's disk is too slow for it to lead. Ratis commits nothing that the leader has not synced
 * itself, so a slow leader delays every call, and a slow follower none. Time is counted in checks, one a second. For
 * one thread only.
 */
final class SlowDiskRule {
    /** A sync is far slower than the others' if it takes this long, and so many times as long as theirs. */
    static final long SLOW_MICROS_MIN = 100_000;

    static final int SLOW_FACTOR = 5;

    /** A disk is slow if so many of the latest checks find it far slower. A burst of other writes ends sooner. */
    static final int SLOW_CHECKS = 10;

    static final int WINDOW_CHECKS = 15;

    /** A disk hangs if one sync outlasts so many checks. */
    static final int HANGING_CHECKS = 3;

    private final long pauseChecks;

    /** One bit for each check of the window, the latest lowest; set if the disk was far slower. */
    private int window;

    /** The node must not lead while this is positive. It is {@link #pauseChecks} right after a finding. */
    private long checksLeft;

    private String finding = "";

    /** @param pause for how long after the last finding the node must not lead */
    SlowDiskRule(Duration pause) {
        this.pauseChecks = pause.toSeconds();
    }

    /**
     * Returns whether the disk hangs.
     *
     * @param overdueChecks how many checks the running sync has outlasted
     * @param others the statuses of the other nodes that answer
     */
    boolean check(long syncMicros, int overdueChecks, Collection<StatusResponse> others) {
        OptionalLong usual = usualMicros(others);
        boolean slower = usual.isPresent() && syncMicros >= Math.max(SLOW_MICROS_MIN, SLOW_FACTOR * usual.getAsLong());
        window = (window << 1 | (slower ? 1 : 0)) & ((1 << WINDOW_CHECKS) - 1);
        // If no other node tells its time, a slow disk may be as slow as all, but one that hangs serves nothing.
        boolean hangs = overdueChecks >= HANGING_CHECKS && (slower || usual.isEmpty());
        if (hangs || (slower && Integer.bitCount(window) >= SLOW_CHECKS)) {
            checksLeft = pauseChecks;
            finding = (hangs ? "a sync hung for " : "a sync took ")
                    + millis(syncMicros)
                    + (usual.isPresent() ? ", against " + millis(usual.getAsLong()) + " on the other nodes" : "");
        } else if (window == 0 && wouldBarMajority(others)) {
            checksLeft = 0;
        } else if (checksLeft > 0) {
            checksLeft--;
        }
        return hangs;
    }

    /** Why the node must not lead; empty if it may. */
    Optional<String> reason() {
        if (checksLeft == 0) {
            return Optional.empty();
        }
        return Optional.of(
                checksLeft == pauseChecks ? finding : finding + "; the node may lead again in " + checksLeft + " s");
    }

    /**
     * The median of the others, and of two the slower one: without this node, a commit would wait that long. So if most
     * disks are slow, none counts as slow. A node that has timed no sync yet reports 0.
     */
    private static OptionalLong usualMicros(Collection<StatusResponse> others) {
        long[] known = others.stream()
                .mapToLong(StatusResponse::getSyncMicros)
                .filter(micros -> micros > 0)
                .sorted()
                .toArray();
        return known.length == 0 ? OptionalLong.empty() : OptionalLong.of(known[known.length / 2]);
    }

    /** A disk that has recovered ends its pause if others have become slow, or no node would be left to lead. */
    private static boolean wouldBarMajority(Collection<StatusResponse> others) {
        long barredOthers = others.stream()
                .filter(status -> !status.getSlowDisk().isEmpty())
                .count();
        return barredOthers > 0 && 2 * (barredOthers + 1) > others.size() + 1;
    }

    private static String millis(long micros) {
        return String.format(Locale.ROOT, micros < 10_000 ? "%.1f ms" : "%.0f ms", micros / 1000.0);
    }
}
