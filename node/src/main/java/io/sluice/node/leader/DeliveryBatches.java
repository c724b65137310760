package io.sluice.node.leader;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Packs deliveries to one tablet into commands of bounded size and work. A command carries an item once, for all its
 * targets.
 */
public final class DeliveryBatches {
    /** The commands of a round are committed one after the other, so each further one delays its subscribers. */
    static final int TARGETS_MAX = 500;

    private static final int COPIES_MAX = 4_000;
    private static final int COPIED_BYTES_MAX = 4 << 20;

    private final ResourceId source;
    private final List<DeliveryBatch> batches = new ArrayList<>();
    private final List<DeliveryItem> items = new ArrayList<>();
    private final IdentityHashMap<DeliveryItem, Integer> places = new IdentityHashMap<>();
    private final List<DeliveryTarget> targets = new ArrayList<>();
    private int carriedBytes;
    private int copies;
    private long copiedBytes;

    public DeliveryBatches(ResourceId source) {
        this.source = source;
    }

    public void add(ResourceId resource, long cursor, Bytes suffix, boolean grouped, List<DeliveryItem> wanted) {
        List<Integer> indexes = new ArrayList<>();
        for (DeliveryItem item : wanted) {
            if (!places.containsKey(item)) {
                if (carriedBytes > 0 && carriedBytes + item.payload().size() > Limits.COMBINED_BYTES_MAX) {
                    targets.add(new DeliveryTarget(resource, cursor, suffix, grouped, indexes));
                    indexes.clear();
                    close();
                }
                places.put(item, items.size());
                items.add(item);
                carriedBytes += item.payload().size();
            }
            indexes.add(places.get(item));
            copies++;
            copiedBytes += item.payload().size();
        }
        targets.add(new DeliveryTarget(resource, cursor, suffix, grouped, indexes));
        carriedBytes += suffix.size();
        if (targets.size() >= TARGETS_MAX
                || carriedBytes >= Limits.COMBINED_BYTES_MAX
                || copies >= COPIES_MAX
                || copiedBytes >= COPIED_BYTES_MAX) {
            close();
        }
    }

    /** The batches, which must be applied in this order. */
    public List<DeliveryBatch> finish() {
        close();
        return batches;
    }

    private void close() {
        if (!items.isEmpty()) {
            batches.add(new DeliveryBatch(source, items, targets));
        }
        items.clear();
        places.clear();
        targets.clear();
        carriedBytes = 0;
        copies = 0;
        copiedBytes = 0;
    }
}
