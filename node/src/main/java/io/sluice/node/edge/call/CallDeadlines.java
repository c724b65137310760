package io.sluice.node.edge.call;

import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Computes the deadlines of calls.
 *
 * @param defaultTime timeout of a call without a deadline
 * @param pollGrace added to the wait time of a long poll without a deadline
 * @param longestTime upper bound of every timeout
 */
public record CallDeadlines(Duration defaultTime, Duration pollGrace, Duration longestTime) {
    /** The deadline of a call that starts now, on {@link System#nanoTime()}. */
    public long deadlineNanos() {
        return System.nanoTime() + timeNanos(defaultTime.toNanos());
    }

    /** The deadline of a long poll that starts now and may wait this long for messages. */
    public long deadlineNanos(long waitMillis) {
        return System.nanoTime() + timeNanos(TimeUnit.MILLISECONDS.toNanos(waitMillis) + pollGrace.toNanos());
    }

    private long timeNanos(long otherwiseNanos) {
        Deadline deadline = Context.current().getDeadline();
        long nanos = deadline == null ? otherwiseNanos : deadline.timeRemaining(TimeUnit.NANOSECONDS);
        return Math.min(nanos, longestTime.toNanos());
    }
}
