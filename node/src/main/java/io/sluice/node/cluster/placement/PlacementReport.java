package io.sluice.node.cluster.placement;

import io.sluice.node.model.PeerId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The placement as operators see it.
 *
 * @param settled no move is running or about to begin
 */
public record PlacementReport(
        Placement placement, boolean settled, List<Move> moves, List<String> warnings, Map<String, String> zones) {
    /** A running move. Its state says what it does or waits for. */
    public record Move(ReplicaSet set, long copiedBytes, long totalBytes, String state) {}

    static PlacementReport of(Layout layout, boolean changeIsDue) {
        Placement placement = layout.placement();
        Map<String, String> zones = new TreeMap<>();
        layout.nodes().stream()
                .filter(node -> !node.zone().isEmpty())
                .forEach(node -> zones.put(node.peer().node().value(), node.zone()));
        boolean settled = !changeIsDue
                && placement.moves().isEmpty()
                && layout.nodes().stream().filter(NodeView::isRunning).allMatch(layout::holdsWhatIsPlanned);
        List<String> warnings = new ArrayList<>();
        placement.sets().stream()
                .filter(set -> !set.isMoving())
                .forEach(set -> warning(set, layout, settled).ifPresent(warnings::add));
        fatalZone(layout.nodes())
                .ifPresent(zone -> warnings.add(
                        "zone " + zone + " has half of the nodes or more; the catalog would not survive its loss"));
        return new PlacementReport(
                placement,
                settled,
                placement.moves().stream().map(set -> move(set, layout)).toList(),
                warnings,
                zones);
    }

    private static Move move(ReplicaSet set, Layout layout) {
        long copied = set.incoming()
                .map(peer -> layout.node(peer).held().get(set.tablet()))
                .orElse(0L);
        return new Move(set, Math.min(copied, layout.bytes(set)), layout.bytes(set), state(set, layout));
    }

    private static String state(ReplicaSet set, Layout layout) {
        for (List<PeerId> voters : set.configurations()) {
            if (!layout.hasMajority(voters)) {
                return "waits for a majority of "
                        + voters.stream().map(PeerId::node).toList();
            }
        }
        if (set.incoming().isEmpty()) {
            return set.isCancelled() ? "cancelling" : "verifying the other replicas, then removing the replica";
        }
        PeerId receiver = set.incoming().orElseThrow();
        if (!layout.node(receiver).isRunning()) {
            return "waits for " + receiver.node() + ", which does not answer";
        }
        return set.created().contains(receiver) ? "copying" : "creating the replica";
    }

    private static Optional<String> warning(ReplicaSet set, Layout layout, boolean settled) {
        if (!layout.hasMajority(set.voters())) {
            return Optional.of(PlacementChanges.noMajority(set));
        }
        List<NodeView> nodes = set.voters().stream().map(layout::node).toList();
        if (layout.lacksReplica(set)) {
            return Optional.of(set.tablet() + " needs another replica: "
                    + (layout.receivers(set).findAny().isPresent() ? "it waits for its turn" : layout.obstacles(set)));
        }
        return nodes.stream()
                .filter(node -> !node.isRunning())
                .findFirst()
                .map(node -> set.tablet() + " waits for " + node.peer().node() + " to return before it is repaired")
                .or(() -> fatalZone(nodes)
                        .filter(any -> settled)
                        .map(zone -> set.tablet() + " would not survive the loss of zone " + zone));
    }

    private static Optional<String> fatalZone(List<NodeView> nodes) {
        List<String> zones = nodes.stream().map(NodeView::zone).toList();
        return zones.stream()
                .filter(zone -> !zone.isEmpty() && 2 * Collections.frequency(zones, zone) >= zones.size())
                .findFirst();
    }
}
