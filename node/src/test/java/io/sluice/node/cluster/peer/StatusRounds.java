package io.sluice.node.cluster.peer;

import io.sluice.node.model.NodeId;
import io.sluice.peer.v1.StatusResponse;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Moves the clock of a {@link Reachability} as in a process that is not paused. */
public final class StatusRounds {
    public static final long ROUND_MILLIS = 500;

    private StatusRounds() {}

    public static void answer(Reachability reachability, NodeId node) {
        reachability.answered(node);
    }

    public static void report(Reachability reachability, NodeId node, StatusResponse status) {
        reachability.tablets().heard(node, status);
    }

    public static void passWithoutAnswers(Reachability reachability, AtomicLong nanos, long millis) {
        for (long passed = 0; passed < millis; passed += ROUND_MILLIS) {
            reachability.roundBegins();
            nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(ROUND_MILLIS));
        }
    }
}
