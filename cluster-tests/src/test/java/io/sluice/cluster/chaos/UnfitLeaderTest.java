package io.sluice.cluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.ListTabletsRequest;
import io.sluice.api.v1.TabletStatus;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Leaders;
import io.sluice.cluster.harness.NetworkExtension;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.TestNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The network of a node that leads data is half broken, so that its heartbeats still prevent an election. */
@Tag("chaos")
@ExtendWith(NetworkExtension.class)
@Timeout(600)
final class UnfitLeaderTest {
    /** Several rounds of the balancer, and longer than the node's wait after a fault. */
    private static final Duration STAYS_AWAY = Duration.ofSeconds(15);

    private static final String LARGE_BODY =
            new Random(1).ints(4_000, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining());

    @Test
    void aLeaderWhoseLargePacketsAreLostStaysAwayUntilTheyPass(Cluster cluster, TestNetwork network) {
        Run run = new Run(cluster, "outbound", cluster.node(1));

        run.others().forEach(other -> network.loseLargePackets(run.bad, other));

        run.assertOthersServe(List.of(run.bad));
        assertThat(cluster.isReady(run.bad)).isFalse();
        run.assertLeadsAgain(network);
    }

    @Test
    void aLeaderThatGetsNoLargePacketsStaysAwayUntilTheyPass(Cluster cluster, TestNetwork network) {
        Run run = new Run(cluster, "inbound", cluster.node(2));

        run.others().forEach(other -> network.loseLargePackets(other, run.bad));

        run.assertOthersServe(List.of(run.bad));
        run.assertLeadsAgain(network);
    }

    @Test
    void aLeaderWhosePeerPortIsClosedStaysAwayUntilItIsCalled(Cluster cluster, TestNetwork network) {
        Run run = new Run(cluster, "closed", cluster.node(3));

        network.closePeerPort(run.bad);

        run.assertOthersServe(List.of(run.bad));
        run.assertLeadsAgain(network);
    }

    @Test
    void theThirdNodeLeadsWhileLargePacketsBetweenTwoAreLost(Cluster cluster, TestNetwork network) {
        Run run = new Run(cluster, "pair", cluster.node(1));

        network.loseLargePackets(cluster.node(2), run.bad);

        run.assertOthersServe(List.of(run.bad, cluster.node(2)));
        run.assertLeadsAgain(network);
    }

    /** Begins with a queue on each data tablet, and each node leading one. */
    private static final class Run {
        private final Cluster cluster;
        private final NodeProcess bad;
        private final List<String> queues;

        Run(Cluster cluster, String name, NodeProcess bad) {
            this.cluster = cluster;
            this.bad = bad;
            this.queues = IntStream.range(1, cluster.tablets().size())
                    .mapToObj(number -> cluster.createQueue(name + number, Map.of()))
                    .toList();
            awaitHealthy();
            Leaders.spread(cluster);
            assertThat(queues).anyMatch(queue -> cluster.leaderOf(queue).equals(bad));
        }

        List<NodeProcess> others() {
            return cluster.nodes().stream().filter(node -> !node.equals(bad)).toList();
        }

        /** Once the unfit nodes lead nothing, every send succeeds at its first attempt, and they get nothing back. */
        void assertOthersServe(List<NodeProcess> unfit) {
            List<String> ids = unfit.stream().map(NodeProcess::id).toList();
            eventually("other leaders than " + ids).ignoreExceptions().until(() -> {
                sendEverywhere();
                return leaders().stream().noneMatch(leader -> leader.isEmpty() || ids.contains(leader));
            });
            await().during(STAYS_AWAY).atMost(Cluster.HEALTHY_WITHIN).until(() -> {
                sendEverywhere();
                assertThat(leaders()).doesNotContainAnyElementsOf(ids);
                return true;
            });
            unfit.forEach(node -> assertThat(node.log()).content().contains("this node is unfit to lead, because"));
            assertThat(new Operator(cluster).attempt("status --check").exitCode())
                    .isNotZero();
        }

        void assertLeadsAgain(TestNetwork network) {
            network.heal();
            awaitHealthy();
            eventually(bad + " to lead again").until(() -> leaders().contains(bad.id()));
        }

        private void awaitHealthy() {
            eventually("a healthy cluster")
                    .until(() -> new Operator(cluster).attempt("status --check").exitCode() == 0);
        }

        private void sendEverywhere() {
            others().forEach(node -> queues.forEach(queue -> Requests.send(cluster.endpoint(node), queue, LARGE_BODY)));
        }

        /** As the last healthy node sees them; empty for a tablet without one. */
        private List<String> leaders() {
            return cluster
                    .endpoint(others().get(1))
                    .admin()
                    .listTablets(ListTabletsRequest.getDefaultInstance())
                    .getTabletsList()
                    .stream()
                    .map(TabletStatus::getLeaderNodeId)
                    .toList();
        }

        private static ConditionFactory eventually(String what) {
            return await(what).atMost(Cluster.HEALTHY_WITHIN);
        }
    }
}
