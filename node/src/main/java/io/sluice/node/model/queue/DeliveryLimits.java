package io.sluice.node.model.queue;

import io.sluice.codegen.Proto;
import java.util.Optional;

/**
 * Delivery limits of a queue, set by its owner.
 *
 * @param rate rate of the whole queue
 * @param inFlightMax messages in flight; 0 for only the limit of AWS
 * @param groupRate rate of each message group
 * @param groupInFlightMax messages in flight per message group; 0 for no limit
 */
public record DeliveryLimits(
        Optional<Rate> rate,
        @Proto("in_flight") long inFlightMax,
        Optional<Rate> groupRate,
        @Proto("group_in_flight") long groupInFlightMax) {
    public static final DeliveryLimits NONE = new DeliveryLimits(Optional.empty(), 0);

    /** Limits for the whole queue only. */
    public DeliveryLimits(Optional<Rate> rate, long inFlightMax) {
        this(rate, inFlightMax, Optional.empty(), 0);
    }

    /** True if there are limits per message group. */
    public boolean holdsGroups() {
        return groupRate.isPresent() || groupInFlightMax > 0;
    }
}
