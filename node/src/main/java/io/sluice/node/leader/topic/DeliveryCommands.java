package io.sluice.node.leader.topic;

import io.sluice.node.command.DeliveryBatch;
import io.sluice.node.command.DeliveryItem;
import io.sluice.node.command.DeliveryTarget;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.ResourceId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Packs the deliveries to one tablet into commands whose size and work are bounded. */
final class DeliveryCommands {
    private static final int TARGETS_MAX = 100;
    private static final int COPIES_MAX = 2_000;
    private static final int COPIED_BYTES_MAX = 4 << 20;

    private DeliveryCommands() {}

    /** The targets refer to {@code items} by index. */
    static List<TabletCommand.Deliver> pack(ResourceId topic, List<DeliveryItem> items, List<DeliveryTarget> targets) {
        List<TabletCommand.Deliver> commands = new ArrayList<>();
        int start = 0;
        int copies = 0;
        long bytes = 0;
        for (int end = 1; end <= targets.size(); end++) {
            for (int index : targets.get(end - 1).items()) {
                copies++;
                bytes += items.get(index).payload().size();
            }
            if (end == targets.size()
                    || end - start == TARGETS_MAX
                    || copies >= COPIES_MAX
                    || bytes >= COPIED_BYTES_MAX) {
                commands.add(command(topic, items, targets.subList(start, end)));
                start = end;
                copies = 0;
                bytes = 0;
            }
        }
        return commands;
    }

    /** Leaves out the items that none of the targets gets. */
    private static TabletCommand.Deliver command(
            ResourceId topic, List<DeliveryItem> items, List<DeliveryTarget> targets) {
        BitSet wanted = new BitSet();
        targets.forEach(target -> target.items().forEach(wanted::set));
        List<DeliveryItem> carried = new ArrayList<>();
        int[] places = new int[items.size()];
        wanted.stream().forEach(index -> {
            places[index] = carried.size();
            carried.add(items.get(index));
        });
        List<DeliveryTarget> renumbered = targets.stream()
                .map(target -> new DeliveryTarget(
                        target.resource(),
                        target.cursor(),
                        target.suffix(),
                        target.grouped(),
                        target.items().stream().map(index -> places[index]).toList()))
                .toList();
        return new TabletCommand.Deliver(new DeliveryBatch(topic, carried, renumbered));
    }
}
