package io.sluice.node.model;

import java.util.List;

/**
 * Records of one journal for resources of one tablet. Each payload travels once.
 *
 * @param source owner of the journal
 * @param items in the order of the journal
 * @param targets the receivers
 */
public record DeliveryBatch(ResourceId source, List<DeliveryItem> items, List<DeliveryTarget> targets) {
    public DeliveryBatch {
        items = List.copyOf(items);
        targets = List.copyOf(targets);
    }

    /** The records that all receivers get together. */
    public int copies() {
        return targets.stream().mapToInt(target -> target.items().size()).sum();
    }

    /** The size of those records. */
    public long copiedBytes() {
        long bytes = 0;
        for (DeliveryTarget target : targets) {
            for (int item : target.items()) {
                bytes += items.get(item).payload().size() + target.suffix().size();
            }
        }
        return bytes;
    }
}
