package io.sluice.node.model.catalog;

import io.sluice.node.model.PeerId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Which nodes hold each data tablet, and which resources own one.
 *
 * @param epoch counts the changes
 * @param replicas wanted for each data tablet, or {@link #EVERY_NODE}
 * @param sets one for each data tablet; none until the cluster first has more members than {@code replicas}
 * @param unavailable the tablets without a leader, which get no new resources
 * @param abandoned each tablet as often as an operator has given it up
 */
public record Placement(
        long epoch,
        int replicas,
        boolean balancingPaused,
        List<ReplicaSet> sets,
        List<DedicatedTablet> dedicated,
        List<TabletId> unavailable,
        List<TabletId> abandoned) {
    public static final int EVERY_NODE = 0;
    public static final int REPLICAS_DEFAULT = 3;
    public static final Placement INITIAL =
            new Placement(0, EVERY_NODE, false, List.of(), List.of(), List.of(), List.of());

    public Placement {
        sets = List.copyOf(sets);
        dedicated = List.copyOf(dedicated);
        unavailable = List.copyOf(unavailable);
        abandoned = List.copyOf(abandoned);
    }

    /** False while the voters of all tablets are simply the members. */
    public boolean hasSets() {
        return !sets.isEmpty();
    }

    /** Empty for a tablet that every member holds. */
    public Optional<ReplicaSet> find(TabletId tablet) {
        return sets.stream().filter(set -> set.tablet().equals(tablet)).findFirst();
    }

    public boolean includes(PeerId peer) {
        return sets.stream().anyMatch(set -> set.includes(peer));
    }

    public List<ReplicaSet> moves() {
        return sets.stream().filter(ReplicaSet::isMoving).toList();
    }

    /** Whether any resource may be put on this tablet. */
    public boolean isShared(TabletId tablet) {
        return !tablet.equals(TabletId.CATALOG)
                && dedicated.stream().noneMatch(one -> one.tablet().equals(tablet));
    }

    public List<TabletId> ownedBy(ResourceId owner) {
        return dedicated.stream()
                .filter(one -> one.owner().equals(owner))
                .map(DedicatedTablet::tablet)
                .toList();
    }

    public Placement with(ReplicaSet set) {
        return new Placement(
                epoch,
                replicas,
                balancingPaused,
                put(sets, set, ReplicaSet::tablet),
                dedicated,
                unavailable,
                abandoned);
    }

    public Placement with(DedicatedTablet tablet) {
        return new Placement(
                epoch,
                replicas,
                balancingPaused,
                sets,
                put(dedicated, tablet, DedicatedTablet::tablet),
                unavailable,
                abandoned);
    }

    public Placement withSettings(int newReplicas, boolean paused) {
        return new Placement(epoch, newReplicas, paused, sets, dedicated, unavailable, abandoned);
    }

    public Placement withUnavailable(List<TabletId> tablets) {
        return new Placement(epoch, replicas, balancingPaused, sets, dedicated, tablets, abandoned);
    }

    /** Returns spare tablets to the shared pool. */
    public Placement sharing(List<TabletId> spares) {
        List<DedicatedTablet> rest =
                dedicated.stream().filter(one -> !spares.contains(one.tablet())).toList();
        return new Placement(epoch, replicas, balancingPaused, sets, rest, unavailable, abandoned);
    }

    public int generation(TabletId tablet) {
        return Collections.frequency(abandoned, tablet);
    }

    public Placement inNextGeneration(TabletId tablet) {
        List<TabletId> more =
                Stream.concat(abandoned.stream(), Stream.of(tablet)).toList();
        return new Placement(epoch, replicas, balancingPaused, sets, dedicated, unavailable, more);
    }

    public Placement withoutSets() {
        return new Placement(epoch, replicas, balancingPaused, List.of(), dedicated, unavailable, abandoned);
    }

    public Placement inNextEpoch() {
        return new Placement(epoch + 1, replicas, balancingPaused, sets, dedicated, unavailable, abandoned);
    }

    private static <T> List<T> put(List<T> all, T changed, Function<T, TabletId> key) {
        SortedMap<TabletId, T> byTablet = new TreeMap<>();
        all.forEach(one -> byTablet.put(key.apply(one), one));
        byTablet.put(key.apply(changed), changed);
        return List.copyOf(byTablet.values());
    }
}
