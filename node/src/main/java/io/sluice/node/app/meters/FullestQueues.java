package io.sluice.node.app.meters;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.quota.ResourceSize;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the queues that most need metrics: in turns the one with the most bytes, the one with the most messages, and
 * the one nearest its limit. It holds a bounded number, however many it is shown.
 */
final class FullestQueues {
    private static final List<Comparator<ResourceSize>> ORDERS = List.of(
            ResourceSize.BY_BYTES,
            Comparator.comparingLong(ResourceSize::messages).reversed(),
            Comparator.comparingDouble(ResourceSize::usedRatio).reversed().thenComparing(ResourceSize.BY_BYTES));

    private final int countMax;
    private final Map<ResourceId, ResourceSize> sizes = new HashMap<>();

    FullestQueues(int countMax) {
        this.countMax = countMax;
    }

    void add(ResourceSize part) {
        sizes.merge(part.resource(), part, ResourceSize::plus);
        if (sizes.size() == 4 * countMax) {
            sizes.keySet().retainAll(chosen());
        }
    }

    Set<ResourceId> chosen() {
        List<List<ResourceSize>> rankings = ORDERS.stream()
                .map(order -> sizes.values().stream().sorted(order).toList())
                .toList();
        Set<ResourceId> chosen = new LinkedHashSet<>();
        for (int turn = 0; turn < ORDERS.size() * sizes.size() && chosen.size() < countMax; turn++) {
            chosen.add(
                    rankings.get(turn % ORDERS.size()).get(turn / ORDERS.size()).resource());
        }
        return chosen;
    }
}
