package io.sluice.cluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.MixedLoad;
import io.sluice.cluster.harness.NetworkExtension;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.TestNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Partitions, bad links and changes of members, with every node on a host of its own. */
@Tag("chaos")
@ExtendWith(NetworkExtension.class)
@Timeout(1800)
@TestMethodOrder(MethodOrderer.MethodName.class)
final class NetworkChaosTest {
    private static final Duration FAULT = Duration.ofSeconds(5);

    @Test
    void fault04Partitions(Cluster cluster, TestNetwork network) throws Exception {
        MixedLoad.run(cluster, "partitions", load -> {
            List<BiConsumer<TestNetwork.Host, TestNetwork.Host>> cuts = List.of(
                    (leader, other) -> network.isolate(leader),
                    (leader, other) -> network.isolateFromNodes(leader),
                    (leader, other) -> network.cut(leader, network.client()),
                    network::cut,
                    network::cutOneWay);
            for (var cut : cuts) {
                NodeProcess victim = cluster.leaderOf(load.queueUrl());
                cut.accept(network.of(victim), network.of(cluster.otherThan(victim)));
                load.runFor(FAULT);
                network.heal();
                FaultRun.awaitProgress(load);
            }
            NodeProcess leader = cluster.leaderOf(load.queueUrl());
            network.cutOneWay(network.of(cluster.otherThan(leader)), network.of(leader));
            load.runFor(FAULT);
            FaultRun.awaitProgress(load); // while a follower is not heard
            network.heal();
            for (int flap = 0; flap < 9; flap++) {
                network.isolateFromNodes(network.node(1 + flap % 3));
                load.runFor(Duration.ofSeconds(1));
                network.heal();
            }
        });
    }

    @Test
    void fault05BadLinks(Cluster cluster, TestNetwork network) throws Exception {
        MixedLoad.run(cluster, "packets", load -> {
            network.duplicateAndReorder(20);
            load.runFor(FAULT.multipliedBy(2));
            assertThat(network.counter("TcpExtTCPOFOQueue")).as("out of order").isGreaterThan(20);
            assertThat(network.counter("TcpExtTCPDSACKOldSent"))
                    .as("duplicates")
                    .isGreaterThan(20);
            network.heal();
            network.lose(30);
            load.runFor(FAULT);
            long sent = load.acknowledged();
            Awaitility.await("sends that are acknowledged while packets are lost")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> load.acknowledged() >= sent + 10);
            network.reset(10);
            load.runFor(FAULT);
            network.heal();
        });
    }

    @Test
    void fault12And14MembersChangeWhileNodesDie(Cluster cluster, TestNetwork network) throws Exception {
        Operator operator = new Operator(cluster);
        MixedLoad.run(cluster, "members", load -> {
            NodeProcess fourth = cluster.prepareNode("n4", 4);
            fourth.start();
            operator.run("node add --no-wait " + fourth.place());
            awaitLogged(fourth, "fetching a snapshot");
            fourth.kill();
            operator.awaitSettled();
            NodeProcess fifth = cluster.prepareNode("n5", 5);
            NodeProcess coordinator = cluster.catalogLeader();
            operator.run("node add --no-wait " + fifth.place());
            fifth.start();
            awaitLogged(fifth, "fetching a snapshot");
            coordinator.kill();
            operator.awaitSettled();
            // A ring, in which each node reaches another majority.
            for (int host = 0; host < 5; host++) {
                network.cut(network.node(1 + host), network.node(1 + (host + 2) % 5));
            }
            load.runFor(FAULT);
            network.heal();
            operator.awaitSettled();
            network.isolate(network.of(fifth));
            operator.run("node remove --timeout 120 n5");
            network.heal();
            Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(() -> !fifth.isAlive());
            cluster.forget(fifth);
            operator.run("node remove --no-wait n1");
            cluster.nodes().forEach(NodeProcess::kill);
            cluster.forget(cluster.node("n1"));
            operator.awaitSettled();
            replaceTwice(cluster, operator, cluster.node("n2"));
            cluster.forget(fourth);
            operator.run("node move " + cluster.prepareNode("n4", 6).place());
            cluster.catalogLeader().kill();
        });
    }

    /** The new disk fails too, while it is being filled. */
    private static void replaceTwice(Cluster cluster, Operator operator, NodeProcess node) throws IOException {
        node.wipe();
        Files.delete(node.log());
        operator.run("node replace --no-wait " + node);
        NodeProcess other = cluster.otherThan(node);
        other.kill();
        other.start();
        node.start();
        awaitLogged(node, "fetched a snapshot");
        node.wipe();
        node.start();
        operator.run("node replace --no-wait " + node);
        operator.awaitSettled();
    }

    private static void awaitLogged(NodeProcess node, String text) {
        Awaitility.await(text)
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> Files.readString(node.log()).contains(text));
    }
}
