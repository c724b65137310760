package io.sluice.node.machine.queue.ledger;

import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.model.queue.DeliverySettings;
import io.sluice.node.model.queue.Rate;
import io.sluice.node.model.queue.ThrottleReason;
import java.util.Optional;

/**
 * How many messages a queue or message group may deliver at one log time under the limits set by its owner, and which
 * limit applies. A rate is stored as the time up to which it is used up. Each message uses one interval, from that time
 * or from now, whichever is later, and may go while the time is less than a burst ahead (the generic cell rate
 * algorithm, ITU-T I.371).
 *
 * @param messages {@link Long#MAX_VALUE} without a limit
 * @param reason limit that would hold back one more
 */
public record DeliveryQuota(long messages, ThrottleReason reason) {
    /** Quota of a parked message group. */
    public static final DeliveryQuota THROTTLED = new DeliveryQuota(0, ThrottleReason.GROUPS);

    private static final DeliveryQuota FREE = new DeliveryQuota(Long.MAX_VALUE, ThrottleReason.NOTHING);
    private static final long MICROS_PER_MILLI = 1000;

    /**
     * What a queue may deliver now.
     *
     * @param leased messages in flight
     */
    static DeliveryQuota of(DeliverySettings delivery, long leased, long nowMillis) {
        if (delivery.hasNoQueueLimits()) {
            return FREE;
        }
        if (delivery.pausedMillis() != 0) {
            return new DeliveryQuota(0, ThrottleReason.PAUSED);
        }
        DeliveryLimits limits = delivery.limits();
        return of(limits.rate(), delivery.paidMicros(), limits.inFlightMax(), leased, nowMillis);
    }

    /** Quota under a rate that is used up to a time, and an in-flight limit, where 0 means no limit. */
    public static DeliveryQuota of(
            Optional<Rate> rate, long paidMicros, long inFlightMax, long leased, long nowMillis) {
        DeliveryQuota byFlight = inFlightMax == 0
                ? FREE
                : new DeliveryQuota(Math.max(0, inFlightMax - leased), ThrottleReason.IN_FLIGHT);
        if (rate.isEmpty()) {
            return byFlight;
        }
        long paid = byTime(rate.get(), paidMicros, nowMillis);
        return paid < byFlight.messages() ? new DeliveryQuota(paid, ThrottleReason.RATE) : byFlight;
    }

    private static long byTime(Rate rate, long paidMicros, long nowMillis) {
        long nowMicros = nowMillis * MICROS_PER_MILLI;
        long aheadMicros = Math.max(0, paidMicros - nowMicros);
        return Math.max(0, rate.burst() - ceilDiv(aheadMicros, rate.intervalMicros()));
    }

    /** The delivery settings after so many messages were delivered now. */
    public static DeliverySettings after(DeliverySettings delivery, long given, long nowMillis) {
        long paidMicros = paid(delivery.limits().rate(), delivery.paidMicros(), given, nowMillis);
        return paidMicros == delivery.paidMicros()
                ? delivery
                : new DeliverySettings(delivery.pausedMillis(), delivery.limits(), paidMicros);
    }

    /** Log time in microseconds up to which a rate is used up after so many messages were delivered now. */
    public static long paid(Optional<Rate> rate, long paidMicros, long given, long nowMillis) {
        if (rate.isEmpty() || given == 0) {
            return paidMicros;
        }
        return Math.max(paidMicros, nowMillis * MICROS_PER_MILLI)
                + given * rate.get().intervalMicros();
    }

    /**
     * Limits the time up to which a rate is used up to one burst from now, because it may have been used under a slower
     * rate; 0 without a rate.
     */
    public static long capped(Optional<Rate> rate, long paidMicros, long nowMillis) {
        return rate.map(one -> Math.min(paidMicros, nowMillis * MICROS_PER_MILLI + one.burst() * one.intervalMicros()))
                .orElse(0L);
    }

    /** Log time at which the rate allows the next message; {@link Long#MAX_VALUE} without a rate, or while paused. */
    public static long nextMillis(DeliverySettings delivery) {
        if (delivery.pausedMillis() != 0) {
            return Long.MAX_VALUE;
        }
        return delivery.limits()
                .rate()
                .map(rate -> nextMillis(rate, delivery.paidMicros()))
                .orElse(Long.MAX_VALUE);
    }

    /** Log time at which a rate allows the next message. */
    static long nextMillis(Rate rate, long paidMicros) {
        return ceilMillis(paidMicros - (rate.burst() - 1) * rate.intervalMicros());
    }

    /** Converts microseconds to milliseconds, rounded up. */
    static long ceilMillis(long micros) {
        return ceilDiv(micros, MICROS_PER_MILLI);
    }

    private static long ceilDiv(long dividend, long divisor) {
        return -Math.floorDiv(-dividend, divisor);
    }
}
