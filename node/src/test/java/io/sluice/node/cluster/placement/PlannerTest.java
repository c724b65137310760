package io.sluice.node.cluster.placement;

import static io.sluice.node.cluster.placement.SimulatedNodes.peer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.model.PeerId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.sim.Seeds;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class PlannerTest {
    private static final TabletId FIRST = new TabletId(1);

    @Test
    void newNodesTakeTheirShareWithTheFewestMoves() {
        SimulatedNodes nodes = new SimulatedNodes(5, "", "", "", "", "");
        assertThat(nodes.settle()).isEqualTo(6);
        assertThat(nodes.counts()).containsOnly(3);
    }

    @Test
    void aNewNodeGetsFullOrBusyTabletsBeforeEmptyOnes() {
        SimulatedNodes full = new SimulatedNodes(4, "", "", "", "");
        SimulatedNodes busy = new SimulatedNodes(4, "", "", "", "");
        List<TabletId> used = List.of(new TabletId(3), new TabletId(4));
        used.forEach(tablet -> full.sizes.put(tablet, 100L));
        used.forEach(tablet -> busy.writeRates.put(tablet, 1_000_000L));

        assertThat(List.of(full, busy))
                .allSatisfy(nodes -> assertThat(
                                Planner.plan(nodes.layout()).moves().get(0).tablet())
                        .isIn(used));
    }

    @Test
    void anotherTabletMakesRoomForOneThatLacksAReplica() {
        SimulatedNodes nodes = new SimulatedNodes(2, "", "", "", "", "");
        List<PeerId> two = List.of(peer(4), peer(5));
        nodes.placement = nodes.placement.with(new ReplicaSet(new TabletId(3), 0, two, two, two));
        nodes.placement.sets().forEach(set -> nodes.sizes.put(set.tablet(), 390L));

        assertThat(nodes.settle()).isEqualTo(2);
        assertThat(nodes.placement.sets()).allMatch(set -> set.voters().size() == 3);
    }

    @Test
    void anotherTabletMakesRoomForTheReplicaOfADeadNodeAlsoWithoutBalancing() {
        SimulatedNodes nodes = new SimulatedNodes(2, "", "", "", "", "", "");
        List<PeerId> exposed = List.of(peer(4), peer(5), peer(6));
        nodes.placement = nodes.placement
                .withSettings(3, true)
                .with(new ReplicaSet(new TabletId(3), 0, exposed, exposed, exposed));
        nodes.placement.sets().forEach(set -> nodes.sizes.put(set.tablet(), 390L));
        nodes.health.put(peer(6), NodeView.Health.DEAD);

        changes(nodes).checkRemoval(peer(6));
        assertThat(nodes.settle()).isEqualTo(2);
        assertThat(nodes.placement.sets()).allMatch(set -> nodes.layout().runningAmong(set.voters()) == 3);
    }

    @Test
    void aRepairDoesNotWaitForTheMoveOfAHealthyTablet() {
        SimulatedNodes nodes = new SimulatedNodes(2, "", "", "", "", "");
        List<PeerId> exposed = List.of(peer(1), peer(2), peer(5));
        nodes.placement = changes(nodes)
                .move(FIRST, peer(1).node(), peer(4).node())
                .with(new ReplicaSet(new TabletId(2), 0, exposed, exposed, exposed));
        nodes.otherBytes.put(peer(3), 990L);
        nodes.health.put(peer(5), NodeView.Health.DEAD);

        nodes.step(ReplicaSet::isCancelled);
        nodes.step(move -> false);

        assertThat(nodes.placement.moves()).map(ReplicaSet::tablet).containsExactly(new TabletId(2));
    }

    @Test
    void sparesBecomeSharedWhereNoNewTabletFits() {
        SimulatedNodes nodes = new SimulatedNodes(2, "", "", "");
        nodes.placement = nodes.placement.with(DedicatedTablet.spare(FIRST));
        nodes.replicasMax = 4;

        assertThat(changes(nodes).addShared(3, 1).placement().isShared(FIRST)).isFalse();
        assertThat(changes(nodes).addShared(3, 2).placement().isShared(FIRST)).isTrue();
        assertThatThrownBy(() -> changes(nodes).addShared(3, 3)).hasMessageContaining("allows only 4 replicas");
    }

    @Test
    void onlyATabletWithoutLeaderAndMajorityCanBeAbandoned() {
        SimulatedNodes nodes = new SimulatedNodes(1, "", "", "", "", "");
        assertThatThrownBy(() -> changes(nodes).abandon(FIRST)).hasMessageContaining("has a leader");
        nodes.placement = nodes.placement.withUnavailable(List.of(FIRST));
        nodes.health.put(peer(1), NodeView.Health.DEAD);
        assertThatThrownBy(() -> changes(nodes).abandon(FIRST)).hasMessageContaining("will elect a leader");
        nodes.health.put(peer(2), NodeView.Health.SILENT);

        assertThat(changes(nodes).abandon(FIRST).set().voters()).containsExactly(peer(3), peer(4), peer(5));
    }

    /** Callers would be told that the queue is missing, although the target may have it. */
    @Test
    void theSourceOfARelocationIsNotAbandonedWhileItsTargetIsDown() {
        SimulatedNodes nodes = new SimulatedNodes(2, "", "", "", "", "");
        TabletId target = new TabletId(2);
        ResourceName name = new ResourceName(ResourceKind.QUEUE, "0", "q");
        Relocation running = new Relocation(1, new ResourceId(1), name, FIRST, target, 0, Relocation.State.RUNNING, "");
        changes(nodes).checkAbandonment(FIRST, running);
        nodes.placement = nodes.placement.withUnavailable(List.of(FIRST, target));

        assertThatThrownBy(() -> changes(nodes).checkAbandonment(FIRST, running))
                .hasMessageContaining("abandon it first");
        changes(nodes).checkAbandonment(target, running);
        changes(nodes).checkAbandonment(FIRST, running.in(Relocation.State.COMPLETED, ""));
    }

    @Test
    void aSilentNodeStopsBalancingAndADeadOneIsReplaced() {
        SimulatedNodes nodes = new SimulatedNodes(4, "", "", "", "");
        nodes.health.put(peer(1), NodeView.Health.SILENT);
        assertThat(nodes.settle()).isZero();
        nodes.health.put(peer(1), NodeView.Health.DEAD);
        assertThat(nodes.settle()).isEqualTo(4);
        assertThat(nodes.counts()).containsExactly(0, 4, 4, 4);
    }

    @Test
    void aTabletWithoutAMajorityIsLeftAloneAndReported() {
        SimulatedNodes nodes = new SimulatedNodes(1, "", "", "", "", "");
        nodes.health.put(peer(1), NodeView.Health.DEAD);
        nodes.health.put(peer(2), NodeView.Health.DEAD);
        assertThat(nodes.settle()).isZero();
        assertThat(PlacementReport.of(nodes.layout(), false).warnings())
                .containsExactly("t1 has no running majority among [n1, n2, n3]");
        assertThatThrownBy(() -> changes(nodes).checkRemoval(peer(1))).hasMessageContaining("no running majority");
    }

    @Test
    void aMoveToADeadNodeIsCancelled() {
        SimulatedNodes nodes = new SimulatedNodes(1, "", "", "", "");
        nodes.placement = changes(nodes).move(FIRST, peer(1).node(), peer(4).node());
        nodes.health.put(peer(4), NodeView.Health.SILENT);
        assertThat(PlacementReport.of(nodes.layout(), false).moves().get(0).state())
                .isEqualTo("waits for n4, which does not answer");
        nodes.health.put(peer(4), NodeView.Health.DEAD);
        nodes.settle();
        assertThat(nodes.counts()).containsExactly(1, 1, 1, 0);
    }

    @Test
    void aFullDiskIsRelievedOnlyWhereThereIsRoom() {
        SimulatedNodes nodes = new SimulatedNodes(1, "", "", "", "");
        nodes.sizes.put(FIRST, 300L);
        nodes.otherBytes.putAll(Map.of(peer(1), 550L, peer(4), 450L));
        assertThat(nodes.settle()).isZero();
        nodes.otherBytes.put(peer(4), 350L);
        nodes.settle();
        assertThat(nodes.counts()).containsExactly(0, 1, 1, 1);
    }

    @Test
    void aRepairLeavesTheMinimumOfFreeSpace() {
        SimulatedNodes nodes = new SimulatedNodes(1, "", "", "", "");
        nodes.freeBytesMin = 300;
        nodes.sizes.put(FIRST, 200L);
        nodes.health.put(peer(1), NodeView.Health.DEAD);
        nodes.otherBytes.put(peer(4), 501L);
        assertThat(nodes.settle()).isZero();
        nodes.otherBytes.put(peer(4), 500L);
        assertThat(nodes.settle()).isOne();
    }

    @Test
    void aSurplusReplicaIsRemovedFromTheNearlyFullDisk() {
        SimulatedNodes nodes = new SimulatedNodes(2, "", "", "", "");
        List<PeerId> four = List.of(peer(1), peer(2), peer(3), peer(4));
        nodes.placement = nodes.placement.with(new ReplicaSet(FIRST, 0, four, four, four));
        nodes.freeBytesMin = 300;
        nodes.otherBytes.put(peer(4), 750L);

        nodes.settle();

        assertThat(nodes.counts()).containsExactly(2, 2, 2, 0);
    }

    @Test
    @Tag("seeded")
    void singleReplicasAreCopiedInAnyOrderToDisksThatJustHoldThem() {
        for (long seed : Seeds.first("sim.placements", 150)) {
            Random random = new Random(seed);
            SimulatedNodes nodes = new SimulatedNodes(0, "", "", "", "", "");
            nodes.freeBytesMin = 170;
            for (int number = 1; number <= 10; number++) {
                List<PeerId> one = List.of(peer(1 + number % 5));
                nodes.placement = nodes.placement.with(new ReplicaSet(new TabletId(number), 0, one, one, one));
                nodes.sizes.put(new TabletId(number), 125L);
            }

            for (int step = 0; step < 40; step++) {
                nodes.step(move -> random.nextInt(3) == 0);
            }
            nodes.settle();

            assertThat(nodes.counts()).as("seed %d", seed).containsOnly(6);
        }
    }

    @Test
    void whatDoesNotFitIsRefusedWithTheReason() {
        SimulatedNodes nodes = new SimulatedNodes(2, "", "", "", "");
        nodes.sizes.putAll(Map.of(FIRST, 300L, new TabletId(2), 300L));
        changes(nodes).checkRemoval(peer(1));
        nodes.otherBytes.put(peer(4), 400L);
        assertThatThrownBy(() -> changes(nodes).checkRemoval(peer(1)))
                .hasMessage("no node can take a replica of t2: the disk of n4 has no room");
        assertThatThrownBy(() -> changes(nodes).update(Optional.of(5), Optional.empty()))
                .hasMessageContaining("has no room");
        assertThatThrownBy(() -> changes(nodes).move(FIRST, peer(1).node(), peer(2).node()))
                .hasMessage("n2 has a replica of t1 already");
        nodes.replicasMax = 3;
        assertThatThrownBy(() -> changes(nodes).addTablets(3, 1, true))
                .hasMessageContaining("the memory of n1 allows only 3 replicas");
    }

    @Test
    @Tag("seeded")
    void everySeededHistoryOfFailuresEndsSettled() {
        for (long seed : Seeds.first("sim.placements", 150)) {
            Random random = new Random(seed);
            int zoneCount = random.nextInt(5);
            Supplier<String> zone = () -> zoneCount == 0 ? "" : "z" + random.nextInt(zoneCount);
            SimulatedNodes nodes =
                    new SimulatedNodes(1 + random.nextInt(10), zone.get(), zone.get(), zone.get(), zone.get());
            boolean large = random.nextBoolean();
            nodes.placement.sets().forEach(set -> nodes.sizes.put(set.tablet(), 1L + random.nextInt(large ? 80 : 4)));
            for (int event = 0; event < 60; event++) {
                disturb(nodes, random, zone);
                checkPlan(nodes.layout(), Planner.plan(nodes.layout()));
                nodes.step(move -> random.nextBoolean());
            }
            nodes.health.replaceAll((peer, any) -> NodeView.Health.RUNNING);
            nodes.step(move -> true);
            nodes.settle();
            checkSettled(nodes, zoneCount == 0 && !large, "seed " + seed);
        }
    }

    @Test
    void theChecksCatchAForcedMoveAndAnUnevenCluster() {
        SimulatedNodes nodes = new SimulatedNodes(4, "", "", "", "");
        assertThatThrownBy(() -> checkSettled(nodes, true, "uneven")).isInstanceOf(AssertionError.class);
        Placement forced = changes(nodes).move(FIRST, peer(1).node(), peer(4).node());
        nodes.health.put(peer(1), NodeView.Health.DEAD);
        nodes.health.put(peer(2), NodeView.Health.DEAD);
        assertThatThrownBy(() -> checkPlan(nodes.layout(), forced)).isInstanceOf(AssertionError.class);
    }

    private static void disturb(SimulatedNodes nodes, Random random, Supplier<String> zone) {
        PeerId peer = List.copyOf(nodes.health.keySet()).get(random.nextInt(nodes.health.size()));
        int kind = random.nextInt(16);
        if (kind < 2 && nodes.health.size() < Membership.MEMBERS_MAX) {
            nodes.add(zone.get());
        } else if (kind == 2 && nodes.layout().stayingNodes() > 1) {
            nodes.leaving.add(peer);
        } else if (kind == 3) {
            nodes.placement = nodes.placement.withSettings(random.nextBoolean() ? 3 : 5, false);
        } else if (kind < 7) {
            nodes.health.put(peer, random.nextBoolean() ? NodeView.Health.SILENT : NodeView.Health.DEAD);
        } else {
            nodes.health.put(peer, NodeView.Health.RUNNING);
        }
    }

    private static void checkPlan(Layout before, Placement after) {
        assertThat(after.moves().stream().flatMap(move -> move.incoming().stream()))
                .doesNotHaveDuplicates();
        for (ReplicaSet move : after.moves()) {
            if (!move.isCancelled() && !before.placement().sets().contains(move)) {
                assertThat(List.of(move.voters(), move.target())).allMatch(before::hasMajority);
                assertThat(move.target().stream().filter(peer -> !move.voters().contains(peer)))
                        .hasSizeLessThan(2);
            }
        }
    }

    private static void checkSettled(SimulatedNodes nodes, boolean even, String name) {
        Layout layout = nodes.layout();
        assertThat(layout.nodes()).as(name).noneMatch(NodeView::leaving);
        long zones =
                layout.nodes().stream().map(NodeView::failureDomain).distinct().count();
        for (ReplicaSet set : nodes.placement.sets()) {
            assertThat(set.voters()).as(name).hasSize(Math.min(nodes.placement.replicas(), nodes.health.size()));
            assertThat(set.voters().stream()
                            .map(peer -> layout.node(peer).failureDomain())
                            .distinct())
                    .as(name)
                    .hasSize((int) Math.min(zones, set.voters().size()));
        }
        if (even) {
            assertThat(Collections.max(nodes.counts()) - Collections.min(nodes.counts()))
                    .as(name)
                    .isLessThan(2);
        }
    }

    private static PlacementChanges changes(SimulatedNodes nodes) {
        return new PlacementChanges(nodes.layout());
    }
}
