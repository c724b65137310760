package io.sluice.cluster.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Heals only a majority of the catalog and of each tablet, and requires that everything serves there again. */
final class MajorityCheck {
    private static final Duration CALL = Duration.ofSeconds(10);

    private final EmbeddedCluster nodes;
    private final ClusterView view;
    private final List<String> queues = new ArrayList<>();
    private final Set<String> absent = new LinkedHashSet<>();

    /** Needs a cluster without resources, so that each data tablet gets one of its queues. */
    MajorityCheck(EmbeddedCluster nodes, ClusterView view) {
        this.nodes = nodes;
        this.view = view;
        while (nodes.cluster().tablets().stream().skip(1).anyMatch(tablet -> tablet.getResources() == 0)) {
            queues.add(nodes.cluster().createQueue("probe" + queues.size(), Map.of()));
        }
    }

    /** The nodes outside the majority are still cut off when this returns. */
    void run(Random random) {
        view.refresh();
        List<NodeProcess> candidates = new ArrayList<>(nodes.nodes());
        Collections.shuffle(candidates, random);
        absent.clear();
        // Now and then all nodes are healed, because losing one can also end a standstill.
        for (NodeProcess node : candidates.subList(0, random.nextInt(4) == 0 ? 0 : candidates.size())) {
            boolean silently = random.nextInt(3) == 0;
            absent.add(node.id());
            if (!view.canDoWithout(absent)) {
                absent.remove(node.id());
            } else if (silently) {
                nodes.network().stallBothWays(node);
            } else {
                nodes.network().refuse(node);
            }
        }
        nodes.note("heal all but " + absent);
        nodes.network().updateNames();
        await("the majority to serve")
                .atMost(Cluster.HEALTHY_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(150))
                .failFast(nodes::assertSafe)
                .untilAsserted(this::assertServes);
        nodes.note("everything serves");
    }

    private void assertServes() {
        nodes.nodes().forEach(nodes::start);
        view.refresh();
        // A command of this round may have begun a change since, or a restarted node has shown one.
        while (!absent.isEmpty() && !view.canDoWithout(absent)) {
            String needed = absent.iterator().next();
            absent.remove(needed);
            nodes.note("heal " + needed + ", which a majority needs");
        }
        List<NodeProcess> healed = nodes.nodes().stream()
                .filter(node -> !absent.contains(node.id()))
                .toList();
        nodes.network().heal(healed);
        Set<String> names = healed.stream().map(NodeProcess::id).collect(Collectors.toSet());
        assertThat(view.leaderlessAmong(names)).as("tablets without a leader").isEmpty();
        assertThat(view.misplacedAmong(names))
                .as("tablets with voters that the catalog does not name")
                .isEmpty();
        healed.stream().filter(node -> view.activeMembers().contains(node.id())).forEach(this::assertServes);
    }

    private void assertServes(NodeProcess node) {
        assertThat(nodes.cluster().isReady(node)).as("%s is ready", node).isTrue();
        Endpoint endpoint = nodes.cluster().endpoint(node);
        try {
            // Also for a queue that exists, this commits an entry of the catalog. That needs the audit log.
            if (!nodes.machine(node).hasStalledOutput()) {
                var created = endpoint.queues(CALL)
                        .createQueue(CreateQueueRequest.newBuilder()
                                .setQueueName("probe0")
                                .build());
                assertThat(created.getQueueUrl()).endsWith("probe0");
            }
            for (String queue : queues) {
                var unused = endpoint.queues(CALL)
                        .sendMessage(SendMessageRequest.newBuilder()
                                .setQueueUrl(queue)
                                .setMessageBody("probe")
                                .build());
            }
        } catch (StatusRuntimeException e) {
            throw new AssertionError(node + " does not serve: " + e.getMessage(), e);
        }
    }
}
