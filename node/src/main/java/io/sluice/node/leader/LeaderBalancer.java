package io.sluice.node.leader;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Chooses the next leadership transfer, so that leaders stay evenly spread over the nodes that may lead. */
final class LeaderBalancer {
    private LeaderBalancer() {}

    /** A leadership to transfer. */
    record Move(TabletId tablet, NodeId from, NodeId to) {}

    /**
     * The next transfer, if any.
     *
     * @param leaders the leader of each tablet
     * @param live nodes that answer
     * @param unfit nodes that must not lead
     * @param caughtUp per tablet, the nodes whose replica is close enough to the leader to take over immediately
     */
    static Optional<Move> next(
            SortedMap<TabletId, NodeId> leaders,
            Set<NodeId> live,
            Set<NodeId> unfit,
            Map<TabletId, Set<NodeId>> caughtUp) {
        SortedMap<NodeId, List<TabletId>> led = new TreeMap<>();
        live.forEach(node -> led.put(node, new ArrayList<>()));
        leaders.forEach(
                (tablet, node) -> led.getOrDefault(node, new ArrayList<>()).add(tablet));
        Function<NodeId, List<TabletId>> ledBy = node -> led.getOrDefault(node, List.of());
        Comparator<NodeId> byLoad = Comparator.comparingInt(node -> load(ledBy.apply(node)));
        List<NodeId> able = led.keySet().stream()
                .filter(node -> !unfit.contains(node))
                .sorted(byLoad)
                .toList();
        List<NodeId> giving = led.keySet().stream()
                .sorted(Comparator.<NodeId, Boolean>comparing(node -> !unfit.contains(node))
                        .thenComparing(byLoad.reversed()))
                .toList();
        for (NodeId from : giving) {
            for (NodeId to : able) {
                int excess = load(ledBy.apply(from)) - load(ledBy.apply(to));
                for (TabletId tablet : ledBy.apply(from)) {
                    if ((unfit.contains(from) || excess > weight(tablet))
                            && caughtUp.getOrDefault(tablet, Set.of()).contains(to)) {
                        return Optional.of(new Move(tablet, from, to));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static int load(List<TabletId> tablets) {
        return tablets.stream().mapToInt(LeaderBalancer::weight).sum();
    }

    /** The catalog has little traffic, so a node that leads only it takes a data tablet from one that leads two. */
    private static int weight(TabletId tablet) {
        return tablet.equals(TabletId.CATALOG) ? 1 : 2;
    }
}
