package io.sluice.node.cluster.placement;

import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Chooses the next moves. Pure. Repairs and removals come first and run side by side, one copy to each node. If a
 * repair finds no room, another tablet makes it. Balancing makes one move at a time in a healthy cluster. Each of its
 * moves improves zones, disks or counts and worsens none that comes earlier in this list, so it ends. Among such moves
 * it takes the one that evens out stored and written bytes most.
 */
final class Planner {
    static final double DISK_HIGH = 0.8;
    private static final double DISK_FILL_MAX = 0.7;

    /** A tablet below this share of a disk neither relieves nor burdens it. */
    private static final double DISK_NEGLIGIBLE = 0.005;

    /** Ratis refuses a swap among fewer voters, because those that stay would be no majority. */
    private static final int SWAP_VOTERS_MIN = 3;

    /** Keeps the trickle of an idle cluster from deciding; in bytes, or bytes a second. */
    private static final long AMOUNT_NEGLIGIBLE = 100_000;

    private final Layout layout;

    private Planner(Layout layout) {
        this.layout = layout;
    }

    /** The placement with all moves that can begin now, and those cancelled that cannot end. */
    static Placement plan(Layout start) {
        Layout layout = start;
        List<ReplicaSet> weakestFirst = new ArrayList<>(start.placement().sets());
        weakestFirst.sort(Comparator.comparingLong(set -> start.runningAmong(set.voters())));
        for (ReplicaSet set : weakestFirst) {
            Planner planner = new Planner(layout);
            ReplicaSet now = layout.placement().find(set.tablet()).orElseThrow();
            layout = layout.with(
                    now.isMoving() ? planner.review(now) : planner.repair(now).orElse(now));
        }
        Planner planner = new Planner(layout);
        return planner.makeRoom()
                .or(planner::balance)
                .map(layout::with)
                .orElse(layout)
                .placement();
    }

    private ReplicaSet review(ReplicaSet move) {
        long dead = move.target().stream()
                .filter(peer -> layout.node(peer).health() == NodeView.Health.DEAD)
                .count();
        boolean hopeless = 2 * dead >= move.target().size()
                || move.incoming()
                        .map(layout::node)
                        .filter(node -> node.mustBeEmptied() || node.disk().low())
                        .isPresent();
        return hopeless && !move.isCancelled() ? move.cancelled() : move;
    }

    /** The repair of a tablet, or the cancellation of another move that keeps its receiver busy. */
    private Optional<ReplicaSet> repair(ReplicaSet set) {
        NodeView worst = leastNeeded(set);
        ReplicaSet without = set.removing(worst.peer());
        int size = set.voters().size();
        Optional<ReplicaSet> move = Optional.empty();
        if (size > layout.wantedReplicas()) {
            move = Optional.of(without);
        } else if (worst.mustBeEmptied()) {
            // A node that is being replaced must lose its votes before its new disk can join and make room.
            move = grown(size < SWAP_VOTERS_MIN ? set : without)
                    .or(() -> Optional.of(without).filter(any -> worst.leaving() && !worst.isRunning()));
        } else if (size < layout.wantedReplicas()) {
            move = grown(set);
        }
        return move.filter(this::canBegin)
                .flatMap(wanted -> wanted.incoming().filter(layout::isReceiving).isEmpty()
                        ? Optional.of(wanted)
                        : preempt(wanted));
    }

    /** A tablet that lacks a running replica does not wait for the move of a healthy one, which may take hours. */
    private Optional<ReplicaSet> preempt(ReplicaSet repair) {
        return layout.placement().moves().stream()
                .filter(other -> other.incoming().equals(repair.incoming()) && isHealthy(other) && !isHealthy(repair))
                .findFirst()
                .map(ReplicaSet::cancelled);
    }

    private boolean isHealthy(ReplicaSet set) {
        return layout.runningAmong(set.voters()) >= layout.wantedReplicas();
    }

    private NodeView leastNeeded(ReplicaSet set) {
        return set.voters().stream()
                .map(layout::node)
                .max(Comparator.comparing(NodeView::mustBeEmptied)
                        .thenComparing(NodeView::isRunning, Comparator.reverseOrder())
                        .thenComparing(NodeView::leaving)
                        .thenComparingInt(node ->
                                -layout.zoneOverlap(set.removing(node.peer()).target()))
                        .thenComparing(node -> node.disk().low())
                        .thenComparingInt(layout::count))
                .orElseThrow();
    }

    private Optional<ReplicaSet> grown(ReplicaSet set) {
        return layout.receivers(set).findFirst().map(node -> set.adding(node.peer()));
    }

    private boolean canBegin(ReplicaSet move) {
        return layout.hasMajority(move.voters()) && layout.hasMajority(move.target());
    }

    private record Swap(
            ReplicaSet move, NodeView from, NodeView to, long bytes, int zoneGain, int countGap, double shareGain) {}

    /** A tablet may lack a replica because the only nodes with room have one already. Its repair follows this move. */
    private Optional<ReplicaSet> makeRoom() {
        List<ReplicaSet> lacking = layout.placement().sets().stream()
                .filter(set -> layout.lacksReplica(set) && layout.hasMajority(set.voters()))
                .toList();
        if (lacking.isEmpty()
                || !layout.placement().moves().isEmpty()
                || !layout.nodes().stream().allMatch(node -> node.mustBeEmptied() || isAtRest(node))) {
            return Optional.empty();
        }
        return swaps().stream()
                .filter(swap -> lacking.stream().anyMatch(set -> makesRoom(swap, set)))
                .findFirst()
                .map(Swap::move);
    }

    private boolean makesRoom(Swap swap, ReplicaSet lacking) {
        return !lacking.includes(swap.from.peer())
                && !layout.hasRoom(swap.from, layout.bytes(lacking))
                && layout.hasRoom(swap.from, layout.bytes(lacking) - swap.bytes);
    }

    private Optional<ReplicaSet> balance() {
        if (layout.placement().balancingPaused()
                || !layout.placement().moves().isEmpty()
                || !layout.nodes().stream().allMatch(this::isAtRest)) {
            return Optional.empty();
        }
        List<Swap> swaps = swaps();
        return Stream.<Predicate<Swap>>of(swap -> swap.zoneGain > 0, this::relievesDisk, this::evensCounts)
                .flatMap(rule -> swaps.stream().filter(rule))
                .findFirst()
                .map(Swap::move);
    }

    /** The moves of fully running tablets that worsen no zones, the best for the balance first. */
    private List<Swap> swaps() {
        return layout.placement().sets().stream()
                .filter(set -> set.voters().size() >= SWAP_VOTERS_MIN)
                .filter(set -> set.voters().stream().map(layout::node).allMatch(this::isAtRest))
                .flatMap(set -> layout.receivers(set)
                        .flatMap(to -> set.voters().stream().map(from -> swap(set, layout.node(from), to))))
                .filter(swap -> swap.zoneGain >= 0)
                .sorted(Comparator.<Swap>comparingInt(swap -> -swap.countGap)
                        .thenComparingDouble(swap -> -swap.shareGain)
                        .thenComparingLong(Swap::bytes))
                .toList();
    }

    private boolean isAtRest(NodeView node) {
        return node.isRunning() && !node.leaving() && layout.holdsWhatIsPlanned(node);
    }

    private Swap swap(ReplicaSet set, NodeView from, NodeView to) {
        ReplicaSet move = set.removing(from.peer()).adding(to.peer());
        return new Swap(
                move,
                from,
                to,
                layout.bytes(set),
                layout.zoneOverlap(set.voters()) - layout.zoneOverlap(move.target()),
                layout.count(from) - layout.count(to),
                shareGain(set, from, to, NodeView::held) + shareGain(set, from, to, NodeView::writeRates));
    }

    /** By how much a move lowers the sum of the squares of the nodes' shares in an amount; negative if it raises it. */
    private double shareGain(
            ReplicaSet set, NodeView from, NodeView to, Function<NodeView, Map<TabletId, Long>> amounts) {
        ToLongFunction<NodeView> sum =
                node -> amounts.apply(node).values().stream().reduce(0L, Long::sum);
        double total = (double)
                (AMOUNT_NEGLIGIBLE + layout.nodes().stream().mapToLong(sum).sum());
        long moved = amounts.apply(from).getOrDefault(set.tablet(), 0L);
        return moved / total * (sum.applyAsLong(from) - sum.applyAsLong(to) - moved) / total;
    }

    private boolean relievesDisk(Swap swap) {
        return layout.diskShare(swap.from, 0) > DISK_HIGH && !isNegligible(swap, swap.from) && leavesRoom(swap);
    }

    private boolean evensCounts(Swap swap) {
        return swap.countGap > 1 && (isNegligible(swap, swap.to) || leavesRoom(swap));
    }

    private boolean leavesRoom(Swap swap) {
        return layout.diskShare(swap.to, swap.bytes) <= DISK_FILL_MAX;
    }

    private static boolean isNegligible(Swap swap, NodeView on) {
        return swap.bytes < DISK_NEGLIGIBLE * on.disk().bytes();
    }
}
