package io.sluice.node.model;

import java.util.List;
import java.util.function.Predicate;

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

    /** The same batch, in which exactly these receivers refuse items when they are full. */
    public DeliveryBatch limitedFor(Predicate<ResourceId> limited) {
        return new DeliveryBatch(
                source,
                items,
                targets.stream()
                        .map(one -> new DeliveryTarget(
                                one.resource(),
                                one.cursor(),
                                one.suffix(),
                                one.grouped(),
                                one.items(),
                                limited.test(one.resource())))
                        .toList());
    }

    public DeliveryBatch without(Predicate<ResourceId> left) {
        return new DeliveryBatch(
                source,
                items,
                targets.stream().filter(one -> !left.test(one.resource())).toList());
    }
}
