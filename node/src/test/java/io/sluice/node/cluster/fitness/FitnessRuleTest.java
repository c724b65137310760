package io.sluice.node.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.fitness.Finding.Severity;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.StatusResponse;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FitnessRuleTest {
    private static final long SERVICE_WITHIN_MILLIS = 10_000;
    private static final long LONG_MILLIS = 300_000;
    private static final Optional<Finding> SLOW = Optional.of(new Finding(Severity.SLOW_DISK, "slow"));

    /** What can be wrong with the first node. */
    enum Fault {
        LARGE_PACKETS_OUT,
        LARGE_PACKETS_IN,
        LARGE_PACKETS_OF_ONE_PAIR,
        PEER_PORT_CLOSED,
        CALLS_IN,
        CALLS_OUT,
        CALLS_FROM_ONE_NODE,
        ENTRIES_OUT,
        HEARTBEATS_OUT,
        ONE_PAIR_CUT,
        HANGING_DISK;

        void make(SimulatedCluster cluster) {
            BiPredicate<Integer, Integer> none = (from, to) -> false;
            BiPredicate<Integer, Integer> out = (from, to) -> from == 1;
            BiPredicate<Integer, Integer> in = (from, to) -> to == 1;
            BiPredicate<Integer, Integer> pair = (from, to) -> from + to == 3;
            cluster.losesCalls = switch (this) {
                case LARGE_PACKETS_OUT, LARGE_PACKETS_IN -> out.or(in);
                case LARGE_PACKETS_OF_ONE_PAIR, ONE_PAIR_CUT -> pair;
                case PEER_PORT_CLOSED, CALLS_IN -> in;
                case CALLS_OUT -> out;
                case CALLS_FROM_ONE_NODE -> pair.and(in);
                case ENTRIES_OUT, HEARTBEATS_OUT, HANGING_DISK -> none;
            };
            cluster.losesEntries = switch (this) {
                case LARGE_PACKETS_OUT, ENTRIES_OUT -> out;
                case LARGE_PACKETS_IN, PEER_PORT_CLOSED -> in;
                case LARGE_PACKETS_OF_ONE_PAIR, ONE_PAIR_CUT -> pair;
                case CALLS_IN, CALLS_OUT, CALLS_FROM_ONE_NODE, HEARTBEATS_OUT, HANGING_DISK -> none;
            };
            cluster.losesHeartbeats = switch (this) {
                case PEER_PORT_CLOSED -> in;
                case HEARTBEATS_OUT -> out;
                case ONE_PAIR_CUT -> pair;
                default -> none;
            };
            if (this == HANGING_DISK) {
                cluster.node(1).disk = Optional.of(new Finding(Severity.CANNOT_SERVE, "hangs"));
            }
        }

        boolean isOfPair() {
            return this == LARGE_PACKETS_OF_ONE_PAIR || this == CALLS_FROM_ONE_NODE || this == ONE_PAIR_CUT;
        }
    }

    static Stream<Arguments> faultsAndSizes() {
        return Stream.of(Fault.values())
                .flatMap(fault -> IntStream.of(3, 4, 5).mapToObj(size -> Arguments.of(fault, size)));
    }

    @ParameterizedTest
    @MethodSource("faultsAndSizes")
    void aBadLeaderInterruptsItsTabletOnceAndLeadsAgainSoonAfterTheFault(Fault fault, int size) {
        for (int phaseMillis = 1_000; phaseMillis < 11_000; phaseMillis += 1_900) {
            SimulatedCluster cluster = new SimulatedCluster(size);
            cluster.run(phaseMillis);

            fault.make(cluster);
            cluster.run(120_000);

            assertServesAfterOneShortGap(cluster);
            assertThat(cluster.node(1).leads()).isFalse();
            assertThat(cluster.unfit()).isEqualTo(fault.isOfPair() ? List.of(1, 2) : List.of(1));

            cluster.heal();
            cluster.run(15_000);

            assertThat(cluster.unfit()).isEmpty();
            assertThat(cluster.node(1).leads()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void theOthersServeWhicheverConnectionsOfTheLeaderAreCut(int size) {
        for (int cuts = 0; cuts < 1 << (2 * (size - 1)); cuts++) {
            SimulatedCluster cluster = new SimulatedCluster(size);
            cluster.run(1_000 + 700L * (cuts % 11));

            cluster.losesCalls = cutsOfFirstNode(cuts);
            cluster.losesEntries = cluster.losesCalls;
            cluster.losesHeartbeats = cluster.losesCalls;
            cluster.run(30_000);

            assertThat(cluster)
                    .as("cuts %s", Integer.toBinaryString(cuts))
                    .satisfies(FitnessRuleTest::assertServesAfterOneShortGap);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBadFollowerDoesNotWinWhenTheLeaderDies(Fault fault) {
        SimulatedCluster cluster = new SimulatedCluster(5);
        cluster.lead(Optional.of(cluster.node(5)));
        fault.make(cluster);
        cluster.run(30_000);
        cluster.gapsMillis.clear();

        cluster.nodes.stream().filter(SimulatedCluster.Node::leads).forEach(node -> node.up = false);
        cluster.run(LONG_MILLIS);

        assertServesAfterOneShortGap(cluster);
        assertThat(cluster.gapsMillis).allMatch(gap -> gap < 2_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"LARGE_PACKETS_OUT", "LARGE_PACKETS_IN", "PEER_PORT_CLOSED", "CALLS_IN", "HANGING_DISK"})
    void aHealthyLeaderIsLeftAloneBesideABadFollower(Fault fault) {
        SimulatedCluster cluster = new SimulatedCluster(3);
        cluster.lead(Optional.of(cluster.node(2)));
        cluster.node(1).disk = SLOW; // keeps the balancer from choosing it before the fault is found

        fault.make(cluster);
        cluster.run(LONG_MILLIS);

        assertThat(cluster.changesOfLeader).isOne();
        assertThat(cluster.unfit()).containsExactly(1);
    }

    @Test
    void aHealthyLeaderKeepsItsTabletIfBothFollowersAreBad() {
        SimulatedCluster cluster = new SimulatedCluster(3);

        cluster.losesCalls = (from, to) -> to != 1;
        cluster.run(LONG_MILLIS);

        assertThat(cluster.changesOfLeader).isZero();
        assertThat(cluster.nodes).noneMatch(node -> node.rule.cannotForward());
    }

    @Test
    void theOnlyNodeThatCanCommitGetsItsTurnAlthoughAllSeemEquallyUnfit() {
        SimulatedCluster cluster = new SimulatedCluster(3);
        cluster.hasClients = node -> node == 2;
        cluster.losesCalls = (from, to) -> true;
        cluster.run(30_000);

        cluster.losesEntries = (from, to) -> from != 2;
        cluster.run(LONG_MILLIS);

        assertThat(cluster.node(2).leads()).isTrue();
        assertThat(cluster.serves()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void ifAllNodesAreUnfitTheLeaderStaysAndAnyMayFollowIt(int size) {
        SimulatedCluster cluster = new SimulatedCluster(size);
        cluster.hasClients = node -> false;
        cluster.losesCalls = (from, to) -> true;
        cluster.run(LONG_MILLIS);
        assertThat(cluster.unfit()).hasSize(size);
        assertThat(cluster.changesOfLeader).isZero();

        cluster.lead(Optional.empty());
        cluster.run(2_000);

        assertThat(cluster.serves()).isTrue();
    }

    @Test
    void anUnfitNodeWithTheOnlyWholeLogLeadsWhileAThirdIsDown() {
        SimulatedCluster cluster = new SimulatedCluster(3);
        cluster.node(1).disk = SLOW;
        cluster.run(10_000);
        assertThat(cluster.node(2).leads()).isTrue();
        cluster.losesEntries = (from, to) -> to == 3;
        cluster.run(1_000);

        cluster.heal();
        cluster.node(1).disk = SLOW;
        cluster.node(2).up = false;
        cluster.run(3_000);
        assertThat(cluster.node(1).leads()).isTrue();
        cluster.run(LONG_MILLIS);

        assertThat(cluster.node(1).leads()).isTrue();
        assertServesAfterOneShortGap(cluster);
    }

    @Test
    void anUnfitNodeStepsInIfItsSuccessorsElectNobody() {
        SimulatedCluster cluster = new SimulatedCluster(3);
        cluster.winsNothing = node -> node != 1;
        cluster.node(1).disk = SLOW;

        cluster.run(FitnessRule.STEP_IN_MILLIS);

        assertThat(cluster.node(1).leads()).isTrue();
        assertServesAfterOneShortGap(cluster);
    }

    @ParameterizedTest
    @EnumSource(names = {"CALLS_IN", "CALLS_OUT", "ONE_PAIR_CUT"})
    void ofTwoNodesNeitherStaysOutOfElections(Fault fault) {
        SimulatedCluster cluster = new SimulatedCluster(2);

        fault.make(cluster);
        cluster.run(60_000);

        assertThat(cluster.nodes).allMatch(node -> node.rule.mayStand(SimulatedCluster.TABLET));
    }

    @Test
    void aLeaderThatWaitsForTheOnlyFollowerToCatchUpIsNotBlamed() {
        SimulatedCluster cluster = new SimulatedCluster(3);
        cluster.node(3).up = false;
        cluster.losesEntries = (from, to) -> to == 2;

        cluster.run(60_000);
        assertThat(cluster.unfit()).isEmpty();
        cluster.heal();
        cluster.run(2_000);

        assertThat(cluster.serves()).isTrue();
    }

    @Test
    void aFollowerThatCatchesUpOverANarrowLineChangesNothing() {
        SimulatedCluster cluster = new SimulatedCluster(3);

        cluster.losesEntries = (from, to) -> to == 2;
        cluster.run(LONG_MILLIS);

        assertThat(cluster.changesOfLeader).isZero();
        assertThat(cluster.unfit()).isEmpty();
    }

    @Test
    void nodesThatStopAndReturnBlameNobody() {
        SimulatedCluster cluster = new SimulatedCluster(3);
        for (int downMillis = 500; downMillis < 10_000; downMillis += 300) {
            cluster.node(3).up = false;
            cluster.run(downMillis);
            cluster.node(3).up = true;
            cluster.run(15_000);

            assertThat(cluster.unfit()).isEmpty();
        }
        assertThat(cluster.changesOfLeader).isZero();
    }

    @Test
    void aSlowLeaderHandsOverWithoutAnElectionButNotToAFullDisk() {
        SimulatedCluster cluster = new SimulatedCluster(3);
        cluster.node(2).diskLow = true;
        cluster.node(1).disk = SLOW;

        cluster.run(LONG_MILLIS);

        assertThat(cluster.node(3).leads()).isTrue();
        assertThat(cluster.gapsMillis).isEmpty();
    }

    @Test
    void aLeaderLeavesATabletWhoseOtherVotersItCannotReachInALargeCluster() {
        SimulatedCluster cluster = new SimulatedCluster(9);
        cluster.voters = cluster.voters.subList(0, 3);

        cluster.losesCalls = (from, to) -> to == 1 && from <= 3;
        cluster.run(LONG_MILLIS);

        assertServesAfterOneShortGap(cluster);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStallCountsAgainstTheLeaderUnlessTheFollowersDisksHang(boolean disksHang) {
        List<NodeId> nodes = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
        StatusResponse status = StatusResponse.newBuilder()
                .setSyncMicros(disksHang ? 5_000_000 : 500)
                .build();
        Report follower = Report.of(status, nodes);
        FitnessRule rule = new FitnessRule(nodes.get(0), Duration.ofSeconds(1), () -> 0);
        rule.check(new FitnessRule.Observations(
                nodes, Map.of(nodes.get(1), follower, nodes.get(2), follower), Set.of(), Optional.empty(), List.of()));

        rule.stalled(new TabletId(1), nodes);

        assertThat(rule.finding().isEmpty()).as("is fit").isEqualTo(disksHang);
        assertThat(rule.mayStand(new TabletId(1))).isEqualTo(disksHang);
    }

    @Test
    void aStallThatNothingExplainsIsTriedAgainEverMoreRarely() {
        SimulatedCluster cluster = new SimulatedCluster(3);
        cluster.run(1_000);

        cluster.commitsNothing = node -> node == 1;
        cluster.run(Findings.UNEXPLAINED_STALL_MILLIS);
        assertServesAfterOneShortGap(cluster);
        cluster.run(LONG_MILLIS);

        assertThat(cluster.gapsMillis).hasSizeBetween(2, 7).allMatch(gap -> gap <= SERVICE_WITHIN_MILLIS);
    }

    @ParameterizedTest
    @EnumSource
    void onlyANodeThatCannotForwardIsNotReady(Fault fault) {
        SimulatedCluster cluster = new SimulatedCluster(3);

        fault.make(cluster);
        cluster.run(30_000);

        assertThat(cluster.nodes.stream().filter(node -> node.rule.cannotForward()))
                .isEqualTo(
                        List.of(Fault.LARGE_PACKETS_OUT, Fault.LARGE_PACKETS_IN, Fault.CALLS_OUT)
                                        .contains(fault)
                                ? List.of(cluster.node(1))
                                : List.of());
    }

    @Test
    void aHealthyNodeProbesOneNodeAtATimeInAClusterOfAnySize() {
        SimulatedCluster cluster = new SimulatedCluster(9);

        cluster.run(LONG_MILLIS);

        assertThat((long) cluster.probes).isLessThanOrEqualTo(9 * LONG_MILLIS / ProbeSchedule.ROUTINE_MILLIS);
    }

    /** Each other node has two bits: the lower cuts the calls to it, and the higher those from it. */
    private static BiPredicate<Integer, Integer> cutsOfFirstNode(int cuts) {
        return (from, to) -> (from == 1 || to == 1)
                && BigInteger.valueOf(cuts).testBit(from == 1 ? 2 * (to - 2) : 2 * (from - 2) + 1);
    }

    private static void assertServesAfterOneShortGap(SimulatedCluster cluster) {
        assertThat(cluster.serves()).as("serves").isTrue();
        assertThat(cluster.gapsMillis).hasSizeLessThanOrEqualTo(1).allMatch(gap -> gap <= SERVICE_WITHIN_MILLIS);
    }
}
