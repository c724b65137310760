package io.sluice.node.cluster.fitness;

import io.sluice.node.cluster.fitness.Finding.Severity;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns what a node sees from moment to moment into a steady verdict. A fault of the network counts once it has lasted,
 * and ends when the probes have passed for a while. Not thread-safe.
 */
final class Findings {
    /** Outlasts the failed probes that the others still report of a node that has just returned. */
    static final long CUT_OFF_MILLIS = 2_000;

    /** Until all nodes have probed a bad one, the first that did looks partly connected itself. */
    static final long PARTLY_CONNECTED_MILLIS = 4_000;

    /** After a start, the others' probes must time out and then get an answer from a cold JVM. */
    private static final long START_MILLIS = 5_000;

    static final long RECOVERY_MILLIS = 5_000;

    /** For a stall that neither the probes nor the disk explain, so that nothing can show its end. */
    static final long UNEXPLAINED_STALL_MILLIS = 30_000;

    /** A fault that is back within this time doubles the two waits above, up to {@link #RELAPSE_FACTOR_MAX}. */
    private static final long RELAPSE_MILLIS = 60_000;

    private static final int RELAPSE_FACTOR_MAX = 4;

    private static final Finding STALL = new Finding(Severity.CANNOT_SERVE, "it could not commit as a leader");

    private Optional<Finding> disk = Optional.empty();
    private Optional<Finding> network = Optional.empty();
    private boolean stalled;
    private long networkEndMillis;
    private long stallEndMillis;

    /** When this node was last seen connected to all, and to most, nodes. */
    private long connectedMillis;

    private long connectedToMostMillis;

    private long firstUpdateMillis = Long.MAX_VALUE;
    private long relapseEndMillis;
    private int relapseFactor = 1;

    Findings(long nowMillis) {
        this.relapseEndMillis = nowMillis;
        restartTimers(nowMillis);
    }

    /** After a pause of this process, which is no time in which a fault was seen. */
    void restartTimers(long nowMillis) {
        connectedMillis = nowMillis;
        connectedToMostMillis = nowMillis;
    }

    void update(long nowMillis, Optional<Finding> seenOfNetwork, Optional<Finding> seenOfDisk) {
        disk = seenOfDisk;
        firstUpdateMillis = Math.min(firstUpdateMillis, nowMillis);
        if (seenOfNetwork.isEmpty()) {
            connectedMillis = nowMillis;
        }
        if (seenOfNetwork.filter(Finding::cannotServe).isEmpty()) {
            connectedToMostMillis = nowMillis;
        }
        if (seenOfNetwork.isPresent() && counts(nowMillis, seenOfNetwork.get())) {
            noteFault(nowMillis);
            network = seenOfNetwork;
            networkEndMillis = nowMillis + relapseFactor * RECOVERY_MILLIS;
        } else if (nowMillis >= networkEndMillis) {
            network = Optional.empty();
        }
        boolean isExplained = Stream.concat(network.stream(), disk.stream()).anyMatch(Finding::cannotServe);
        stalled = stalled && !isExplained && nowMillis < stallEndMillis;
        if (concernsCommits()) {
            relapseEndMillis = nowMillis + RELAPSE_MILLIS;
        }
    }

    private boolean counts(long nowMillis, Finding seen) {
        if (!stalled && nowMillis - firstUpdateMillis < START_MILLIS) {
            return false;
        }
        boolean isKnown = network.filter(known -> !known.severity().isMilderThan(seen.severity()))
                .isPresent();
        return isKnown
                || (seen.cannotServe()
                        ? stalled || nowMillis - connectedToMostMillis > CUT_OFF_MILLIS
                        : nowMillis - connectedMillis > PARTLY_CONNECTED_MILLIS);
    }

    void noteStall(long nowMillis) {
        noteFault(nowMillis);
        stalled = true;
        stallEndMillis = nowMillis + relapseFactor * UNEXPLAINED_STALL_MILLIS;
    }

    private void noteFault(long nowMillis) {
        if (!concernsCommits()) {
            relapseFactor = nowMillis < relapseEndMillis ? Math.min(RELAPSE_FACTOR_MAX, 2 * relapseFactor) : 1;
        }
    }

    boolean isStalled() {
        return stalled;
    }

    /** Whether a stall or a fault of the network counts. */
    boolean concernsCommits() {
        return stalled || network.isPresent();
    }

    Optional<Finding> worst() {
        return Stream.of(network, disk, Optional.of(STALL).filter(stall -> stalled))
                .flatMap(Optional::stream)
                .max(Comparator.comparing(Finding::severity));
    }
}
