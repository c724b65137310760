package io.sluice.node.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.Limits;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Nodes that carry out moves at once, for the planner's tests. */
final class SimulatedNodes {
    static final long DISK_BYTES = 1_000;

    final SortedMap<PeerId, NodeView.Health> health = new TreeMap<>();
    final Set<PeerId> leaving = new HashSet<>();
    final Map<TabletId, Long> sizes = new HashMap<>();
    final Map<TabletId, Long> writeRates = new HashMap<>();
    final Map<PeerId, Long> otherBytes = new HashMap<>();
    private final Map<PeerId, String> zones = new HashMap<>();
    Placement placement = Placement.INITIAL.withSettings(3, false);
    int replicasMax = Limits.TABLETS_MAX;
    long freeBytesMin;

    /** A node for each zone. All tablets begin on the first three. */
    SimulatedNodes(int tablets, String... zones) {
        Stream.of(zones).forEach(this::add);
        List<PeerId> first = List.of(peer(1), peer(2), peer(3));
        for (int number = 1; number <= tablets; number++) {
            placement = placement.with(new ReplicaSet(new TabletId(number), 0, first, first, first));
        }
    }

    static PeerId peer(int number) {
        return PeerId.parse("n" + number);
    }

    void add(String zone) {
        PeerId peer = peer(zones.size() + 1);
        zones.put(peer, zone);
        health.put(peer, NodeView.Health.RUNNING);
    }

    Layout layout() {
        return new Layout(placement, health.keySet().stream().map(this::view).toList());
    }

    /** Plans, and ends those of the moves that the filter picks and that can end. Returns the number of new moves. */
    int step(Predicate<ReplicaSet> ends) {
        int running = placement.moves().size();
        placement = Planner.plan(layout());
        int begun = placement.moves().size() - running;
        Layout layout = layout();
        for (ReplicaSet move : placement.moves()) {
            if (ends.test(move)
                    && layout.hasMajority(move.voters())
                    && layout.hasMajority(move.planned())
                    && move.incoming().stream()
                            .allMatch(peer -> layout.node(peer).isRunning())) {
                placement = placement.with(move.completed(move.planned()));
            }
        }
        health.keySet().removeIf(peer -> leaving.contains(peer) && !placement.includes(peer));
        return begun;
    }

    /** Returns the number of moves until the planner has no more. */
    int settle() {
        int moves = 0;
        for (int steps = 0; !Planner.plan(layout()).moves().isEmpty(); steps++) {
            assertThat(steps).as("steps at %s", placement).isLessThan(200);
            moves += step(move -> true);
        }
        return moves;
    }

    List<Integer> counts() {
        Layout layout = layout();
        return layout.nodes().stream().map(layout::count).toList();
    }

    private NodeView view(PeerId peer) {
        NodeView.Health state = Objects.requireNonNull(health.get(peer));
        if (state != NodeView.Health.RUNNING) {
            return NodeView.absent(peer, state, leaving.contains(peer));
        }
        Map<TabletId, Long> held = placement.sets().stream()
                .filter(set -> set.voters().contains(peer))
                .collect(Collectors.toMap(ReplicaSet::tablet, set -> sizes.getOrDefault(set.tablet(), 1L)));
        long used = held.values().stream().reduce(otherBytes.getOrDefault(peer, 0L), Long::sum);
        return new NodeView(
                peer,
                state,
                leaving.contains(peer),
                zones.getOrDefault(peer, ""),
                replicasMax,
                new NodeView.Disk(DISK_BYTES, DISK_BYTES - used, freeBytesMin, DISK_BYTES - used < freeBytesMin),
                held,
                held.keySet().stream()
                        .collect(Collectors.toMap(tablet -> tablet, tablet -> writeRates.getOrDefault(tablet, 0L))));
    }
}
