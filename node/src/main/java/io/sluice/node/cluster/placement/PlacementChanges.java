package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.model.Generation;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.catalog.ReplicaSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Decides on what operators ask for. Pure. Throws {@link Refusal} for what is invalid or does not fit. */
record PlacementChanges(Layout layout) {
    private static final Set<Integer> REPLICA_COUNTS = Set.of(Placement.EVERY_NODE, 3, 5);

    Placement update(Optional<Integer> replicas, Optional<Boolean> balancing) {
        Placement before = layout.placement();
        Placement changed =
                before.withSettings(replicas.orElse(before.replicas()), !balancing.orElse(!before.balancingPaused()));
        if (!REPLICA_COUNTS.contains(changed.replicas())) {
            throw new Refusal(Refusal.Reason.INVALID, "a tablet has 3 or 5 replicas, or one on every node");
        }
        Layout wanted = new Layout(changed, layout.nodes());
        if (wanted.wantedReplicas() > layout.wantedReplicas()) {
            requireFit(wanted, set -> set.voters().size() < wanted.wantedReplicas());
        }
        return changed;
    }

    Placement move(TabletId tablet, NodeId from, NodeId to) {
        ReplicaSet set = set(tablet);
        PeerId source = node(from).peer();
        NodeView receiver = node(to);
        if (set.outgoing().equals(Optional.of(source)) && set.incoming().equals(Optional.of(receiver.peer()))) {
            return layout.placement();
        }
        require(!set.isMoving(), tablet + " is moving already");
        require(set.voters().contains(source), from + " has no replica of " + tablet);
        require(!set.includes(receiver.peer()), to + " has a replica of " + tablet + " already");
        require(set.voters().size() >= layout.wantedReplicas(), tablet + " lacks replicas; wait for its repair");
        require(layout.hasMajority(set.voters()), noMajority(set));
        Optional<String> obstacle = layout.obstacle(receiver, set);
        require(obstacle.isEmpty(), obstacle.orElse(""));
        return layout.placement().with(set.removing(source).adding(receiver.peer()));
    }

    Placement cancel(TabletId tablet) {
        ReplicaSet set = set(tablet);
        return layout.placement().with(set.isMoving() && !set.isCancelled() ? set.cancelled() : set);
    }

    /** Chooses the voters with which a lost tablet begins again. */
    CatalogCommand.AbandonTablet abandon(TabletId tablet) {
        ReplicaSet lost = set(tablet);
        Placement placement = layout.placement();
        require(placement.unavailable().contains(tablet), tablet + " has a leader, or had one a moment ago");
        require(
                !lost.configurations().stream().allMatch(voters -> isHeldByMajority(tablet, voters)),
                "a majority of the replicas of " + tablet + " runs, and will elect a leader");
        require(placement.generation(tablet) < Generation.MAX, tablet + " was abandoned too often");
        List<NodeView> running =
                layout.nodes().stream().filter(NodeView::isRunning).toList();
        List<PeerId> voters = found(tablet, new Layout(placement.with(ReplicaSet.founding(tablet, List.of())), running))
                .voters();
        require(!voters.isEmpty(), "no node can take a replica of " + tablet);
        return new CatalogCommand.AbandonTablet(
                placement.epoch(), new ReplicaSet(tablet, lost.epoch() + 1, voters, voters, List.of()));
    }

    /** Refuses to give up the source of a relocation while nobody can tell whether its target has the queue. */
    void checkAbandonment(TabletId tablet, Relocation last) {
        require(
                !(last.isActive()
                        && last.source().equals(tablet)
                        && layout.placement().unavailable().contains(last.target())),
                "queue " + last.name().name() + " may have relocated to " + last.target()
                        + ", which has no leader either; start that tablet's nodes, or abandon it first");
    }

    private boolean isHeldByMajority(TabletId tablet, List<PeerId> voters) {
        return 2
                        * voters.stream()
                                .filter(peer -> layout.node(peer).held().containsKey(tablet))
                                .count()
                > voters.size();
    }

    /** The spare tablets with a running majority. */
    List<TabletId> spares() {
        return layout.placement().ownedBy(DedicatedTablet.NO_OWNER).stream()
                .filter(tablet -> layout.placement()
                        .find(tablet)
                        .map(set -> layout.hasMajority(set.voters()))
                        .orElse(true))
                .toList();
    }

    /** Adds shared tablets. As far as new ones do not fit, spare ones become shared. */
    CatalogCommand.SetPlacement addShared(int existing, int count) {
        List<TabletId> spares = spares();
        for (int reused = 0; ; reused++) {
            try {
                Placement added = reused == count ? layout.placement() : addTablets(existing, count - reused, false);
                return new CatalogCommand.SetPlacement(added.sharing(spares.subList(0, reused)), count - reused);
            } catch (Refusal noRoom) {
                if (reused == spares.size()) {
                    throw noRoom;
                }
            }
        }
    }

    /** Requires that the other nodes can take all replicas of this one. */
    void checkRemoval(PeerId peer) {
        Layout without = new Layout(
                layout.placement(),
                layout.nodes().stream()
                        .map(node -> node.peer().equals(peer) ? node.asLeaving() : node)
                        .toList());
        Predicate<ReplicaSet> affected = set -> set(set.tablet()).voters().contains(peer);
        requireFit(
                without, affected.and(set -> set.includes(peer) || set.voters().size() < without.wantedReplicas()));
    }

    /** @param existing the number of tablets, with the catalog */
    Placement addTablets(int existing, int count, boolean spare) {
        require(
                count <= Limits.TABLETS_MAX - existing,
                "no tablets were added; the bound is tablets: " + Limits.TABLETS_MAX);
        Placement changed = layout.placement();
        if (!changed.hasSets()) {
            for (NodeView node : layout.nodes()) {
                require(node.isRunning() || !spare, node.peer().node() + " does not answer, and must hold a replica");
                require(!node.isRunning() || existing + count <= node.replicasMax(), Layout.memoryLimit(node));
            }
        }
        for (int number = existing; number < existing + count; number++) {
            TabletId tablet = new TabletId(number);
            changed = changed.hasSets() ? changed.with(found(tablet, new Layout(changed, layout.nodes()))) : changed;
            changed = spare ? changed.with(DedicatedTablet.spare(tablet)) : changed;
        }
        return changed;
    }

    private static ReplicaSet found(TabletId tablet, Layout among) {
        ReplicaSet set = ReplicaSet.founding(tablet, List.of());
        while (set.target().size() < among.wantedReplicas()) {
            Optional<NodeView> receiver = among.receivers(set).findFirst();
            require(receiver.isPresent(), "there is no room for another tablet: " + among.obstacles(set));
            set = set.adding(receiver.orElseThrow().peer());
        }
        return ReplicaSet.founding(tablet, set.target());
    }

    /** Plays the planner's moves through, and refuses if a tablet is left in a bad state. */
    private static void requireFit(Layout start, Predicate<ReplicaSet> bad) {
        Layout end = new Layout(start.placement().withSettings(start.placement().replicas(), true), start.nodes());
        List<ReplicaSet> moves;
        do {
            moves = Planner.plan(end).moves();
            for (ReplicaSet move : moves) {
                end = end.after(move);
            }
        } while (!moves.isEmpty());
        for (ReplicaSet set : end.placement().sets()) {
            require(
                    !bad.test(set),
                    end.hasMajority(set.voters())
                            ? "no node can take a replica of " + set.tablet() + ": " + end.obstacles(set)
                            : noMajority(set) + "; start one of them, or see 'sluice tablet abandon'");
        }
    }

    static String noMajority(ReplicaSet set) {
        return set.tablet() + " has no running majority among " + set.nodes();
    }

    private ReplicaSet set(TabletId tablet) {
        require(layout.placement().hasSets(), "every node holds every tablet");
        require(!tablet.equals(TabletId.CATALOG), "every node holds the catalog");
        return layout.placement()
                .find(tablet)
                .orElseThrow(() -> new Refusal(Refusal.Reason.MISSING, "there is no " + tablet));
    }

    private NodeView node(NodeId id) {
        return layout.nodes().stream()
                .filter(node -> node.peer().node().equals(id))
                .findFirst()
                .orElseThrow(() -> new Refusal(Refusal.Reason.MISSING, "there is no active node " + id));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Refusal(Refusal.Reason.CONFLICT, otherwise);
        }
    }
}
