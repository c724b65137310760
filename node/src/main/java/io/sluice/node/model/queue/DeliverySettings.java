package io.sluice.node.model.queue;

import io.sluice.codegen.Proto;

/**
 * Whether and how fast a queue delivers messages.
 *
 * @param pausedMillis log time at which the queue was paused; 0 if it is not paused
 * @param paidMicros log time in microseconds until which the rate is used up; each message adds one interval
 */
public record DeliverySettings(
        long pausedMillis, @Proto(absent = "NONE") DeliveryLimits limits, long paidMicros) {
    /** Not paused and without limits, as in AWS. */
    public static final DeliverySettings FREE = new DeliverySettings(0, DeliveryLimits.NONE, 0);

    /** True if the queue is neither paused nor limited as a whole. Limits per message group do not count. */
    public boolean hasNoQueueLimits() {
        return pausedMillis == 0 && limits.inFlightMax() == 0 && limits.rate().isEmpty();
    }
}
