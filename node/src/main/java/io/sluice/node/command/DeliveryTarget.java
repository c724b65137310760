package io.sluice.node.command;

import io.sluice.node.model.ResourceId;
import java.util.List;

/**
 * A resource and the items that it gets.
 *
 * @param resource the receiver
 * @param cursor which of the receiver's cursors over the journal moves
 * @param suffix appended to each payload for this receiver
 * @param grouped whether the items keep their message groups
 * @param items ascending indexes into the items of the batch
 */
public record DeliveryTarget(ResourceId resource, long cursor, Bytes suffix, boolean grouped, List<Integer> items) {
    public DeliveryTarget {
        items = List.copyOf(items);
    }
}
