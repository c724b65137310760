package io.sluice.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.CatalogReply;
import io.sluice.node.leader.LeaderBalancer.Move;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.StatusResponse;
import java.util.Collections;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Leads are spread over the nodes that can serve, and over no others. */
final class LeaderBalancerTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Set<NodeId> ALL = new TreeSet<>(Set.of(N1, N2, N3));

    @Test
    void aLeadMovesFromWhoHasTwoMore() {
        assertThat(next(leaders(N1, N1, N2), Set.of())).contains(new Move(new TabletId(0), N1, N3));
        assertThat(next(leaders(N3, N1, N2, N3), Set.of())).isEmpty();
    }

    @Test
    void whoLeadsOnlyTheCatalogTakesOneOfTwoDataTablets() {
        assertThat(next(leaders(N1, N2, N3, N3), Set.of())).contains(new Move(new TabletId(2), N3, N1));
    }

    @Test
    void everyStartEndsWithEvenCountsOfDataTabletsAndOfAll() {
        List<NodeId> nodes = List.copyOf(ALL);
        Random random = new Random(1);
        for (int round = 0; round < 1_000; round++) {
            SortedMap<TabletId, NodeId> leaders = leaders(random.ints(1 + random.nextInt(10), 0, nodes.size())
                    .mapToObj(nodes::get)
                    .toArray(NodeId[]::new));
            for (int step = 0; step < leaders.size(); step++) {
                next(leaders, Set.of()).ifPresent(move -> leaders.put(move.tablet(), move.to()));
            }

            assertThat(next(leaders, Set.of())).isEmpty();
            for (var counted : List.of(leaders, leaders.tailMap(new TabletId(1)))) {
                IntSummaryStatistics counts = nodes.stream()
                        .mapToInt(node -> Collections.frequency(counted.values(), node))
                        .summaryStatistics();
                assertThat(counts.getMax() - counts.getMin()).as("%s", leaders).isLessThan(2);
            }
        }
    }

    @Test
    void aNodeThatIsNotFitGivesEveryLeadAndGetsNone() {
        assertThat(next(leaders(N1, N2, N3), Set.of(N2))).contains(new Move(new TabletId(1), N2, N1));
        assertThat(next(leaders(N1, N1, N3, N3), Set.of(N2))).isEmpty();
    }

    @Test
    void drainedNodesAndThoseWhoseDiskIsNearlyFullAreNotFit() {
        StatusResponse well = StatusResponse.getDefaultInstance();
        StatusResponse full = StatusResponse.newBuilder().setDiskLow(true).build();

        assertThat(CatalogDuties.unfit(
                        List.of(
                                new CatalogReply.Member(N1, true),
                                new CatalogReply.Member(N2, false),
                                new CatalogReply.Member(N3, false)),
                        Map.of(N2, full, N3, well)))
                .containsExactly(N1, N2);
    }

    @Test
    void aNodeThatWarmsUpIsUnfitUnlessTheWarmOnesAreNoMajority() {
        StatusResponse warming = StatusResponse.newBuilder().setWarmingUp(true).build();
        StatusResponse warm = StatusResponse.getDefaultInstance();

        assertThat(CatalogDuties.unfit(List.of(), Map.of(N1, warming, N2, warm, N3, warm)))
                .containsExactly(N1);
        assertThat(CatalogDuties.unfit(List.of(), Map.of(N1, warming, N2, warming, N3, warm)))
                .isEmpty();
    }

    @Test
    void anUnfitNodeGetsNoLeadAndKeepsItsOwnUnlessItIsDrained() {
        StatusResponse.Builder unfit = StatusResponse.newBuilder().setWarmingUp(true);
        unfit.getFitnessBuilder().setReason("it could not commit as a leader");

        assertThat(nextWithN1(unfit.build(), leaders(N2, N2, N3, N3), List.of()))
                .isEmpty();
        assertThat(nextWithN1(unfit.build(), leaders(N1, N1, N1), List.of())).isEmpty();
        assertThat(nextWithN1(unfit.build(), leaders(N1, N1), List.of(new CatalogReply.Member(N1, true))))
                .isPresent();
    }

    @Test
    void aSlowNodeOfAnEarlierReleaseIsRelieved() {
        StatusResponse slow =
                StatusResponse.newBuilder().setSlowDisk("a sync took 400 ms").build();

        assertThat(nextWithN1(slow, leaders(N2, N1), List.of())).contains(new Move(new TabletId(1), N1, N3));
        assertThat(nextWithN1(slow, leaders(N2, N2, N3, N3), List.of())).isEmpty();
    }

    private static Optional<Move> nextWithN1(
            StatusResponse first, SortedMap<TabletId, NodeId> leaders, List<CatalogReply.Member> members) {
        StatusResponse fit = StatusResponse.getDefaultInstance();
        Map<NodeId, StatusResponse> statuses = Map.of(N1, first, N2, fit, N3, fit);
        Map<TabletId, Set<NodeId>> caughtUp = new HashMap<>();
        leaders.keySet().forEach(tablet -> caughtUp.put(tablet, ALL));
        Set<NodeId> relieved = CatalogDuties.unfit(members, statuses);
        return LeaderBalancer.next(leaders, CatalogDuties.balanced(statuses, relieved), relieved, caughtUp);
    }

    @Test
    void aReplicaThatDidNotTakeALeadIsLeftAloneForSomeRoundsAndAnotherTakesIt() {
        FailedTransfers failed = new FailedTransfers();
        failed.note(new Move(new TabletId(0), N1, N2));

        List<Optional<Move>> moves = IntStream.rangeClosed(0, FailedTransfers.ROUNDS)
                .mapToObj(round -> {
                    Map<TabletId, Set<NodeId>> caughtUp = new HashMap<>(
                            Map.of(new TabletId(0), new TreeSet<>(ALL), new TabletId(1), new TreeSet<>(ALL)));
                    failed.leaveOut(caughtUp);
                    return LeaderBalancer.next(leaders(N1, N1), ALL, Set.of(N1), caughtUp);
                })
                .toList();

        assertThat(moves.subList(0, FailedTransfers.ROUNDS))
                .containsOnly(Optional.of(new Move(new TabletId(1), N1, N2)));
        assertThat(moves.get(FailedTransfers.ROUNDS)).contains(new Move(new TabletId(0), N1, N2));
    }

    private static Optional<Move> next(SortedMap<TabletId, NodeId> leaders, Set<NodeId> unfit) {
        Map<TabletId, Set<NodeId>> caughtUp = leaders.keySet().stream().collect(Collectors.toMap(t -> t, t -> ALL));
        return LeaderBalancer.next(leaders, ALL, unfit, caughtUp);
    }

    private static SortedMap<TabletId, NodeId> leaders(NodeId... nodes) {
        SortedMap<TabletId, NodeId> leaders = new TreeMap<>();
        for (int i = 0; i < nodes.length; i++) {
            leaders.put(new TabletId(i), nodes[i]);
        }
        return leaders;
    }
}
