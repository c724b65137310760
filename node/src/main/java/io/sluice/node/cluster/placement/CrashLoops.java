package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the members that end again and again, though each time they return before their repair. Thread-safe. */
final class CrashLoops {
    private static final int RESTARTS_MIN = 3;
    private static final Duration STABLE_AFTER = Duration.ofMinutes(2);

    private final Duration repairAfter;
    private final Map<NodeId, Loop> loops = new ConcurrentHashMap<>();

    /** The restarts since a node last ran for long, and when the latest began. */
    private record Loop(long sinceMillis, int restarts, long startMillis) {}

    CrashLoops(Duration repairAfter) {
        this.repairAfter = repairAfter;
    }

    void observe(NodeId node, long uptimeMillis, long nowMillis) {
        if (uptimeMillis >= Math.min(STABLE_AFTER.toMillis(), repairAfter.toMillis())) {
            loops.remove(node);
            return;
        }
        long startMillis = nowMillis - uptimeMillis;
        // A status may be a little old, which makes the same start look later.
        loops.merge(
                node,
                new Loop(nowMillis, 1, startMillis),
                (known, first) -> new Loop(
                        known.sinceMillis,
                        known.restarts + (startMillis - known.startMillis > Reachability.SILENT_MILLIS ? 1 : 0),
                        startMillis));
    }

    boolean isLooping(NodeId node, long nowMillis) {
        Loop loop = loops.get(node);
        return loop != null && loop.restarts >= RESTARTS_MIN && nowMillis - loop.sinceMillis >= repairAfter.toMillis();
    }
}
