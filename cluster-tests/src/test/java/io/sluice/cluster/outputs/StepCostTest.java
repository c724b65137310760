package io.sluice.cluster.outputs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.DeleteAndSendBatchRequest;
import io.sluice.api.v1.DeleteMessageBatchRequest;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.PurgeQueueRequest;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Relocations;
import io.sluice.cluster.harness.Requests;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Prints what the nodes spend on a message that is received and passed on, in one step and in two, in turns. */
@Tag("release")
final class StepCostTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofThree().optimized());

    private static final int MESSAGES = 16_000;
    private static final int CALLERS = 16;
    private static final int TURNS = 5;

    private final Cluster cluster = CLUSTER.get();

    @Test
    @Timeout(1200)
    void eachWayPassesEveryMessageOn() throws Exception {
        Relocations relocations = new Relocations(cluster);
        Map.of("in", 1, "near", 1, "far", 2).forEach((queue, tablet) -> {
            cluster.createQueue(queue, Map.of());
            relocations.complete(Relocations.request(queue, tablet));
        });
        for (int turn = 0; turn < TURNS; turn++) {
            for (String target : List.of("near", "far")) {
                System.out.printf(
                        "turn %d, to a queue %s: %d us of CPU with a send and a delete, %d us in one step%n",
                        turn,
                        target.equals("near") ? "of the same tablet" : "of another tablet",
                        micros(target, this::sendAndDelete),
                        micros(target, this::deleteAndSend));
            }
        }
    }

    /** Each call goes to the leader of its queue, as our clients do. */
    private record Route(Endpoint source, Endpoint targetNode, String target) {}

    private long micros(String target, BiConsumer<Route, List<Message>> way) throws Exception {
        Endpoint node = cluster.endpoint(cluster.leaderOf("in"));
        Route route = new Route(node, cluster.endpoint(cluster.leaderOf(target)), target);
        inParallel(() -> IntStream.range(0, MESSAGES / CALLERS / 10)
                .forEach(_ -> Requests.sendTen(node, "in", "x".repeat(1_000))));
        long sent = Requests.counters(node, "in").getFirst();
        Duration before = cpuTime();
        inParallel(() -> {
            for (List<Message> messages = receive(node); !messages.isEmpty(); messages = receive(node)) {
                way.accept(route, messages);
            }
        });
        await().atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> Requests.counters(node, target).getFirst() >= sent);
        long micros = cpuTime().minus(before).toNanos() / 1_000 / sent;
        assertThat(Requests.counters(node, target)).containsExactly(sent, 0L, 0L);
        assertThat(Requests.counters(node, "in")).containsExactly(0L, 0L, 0L);
        var unused = node.queues()
                .purgeQueue(PurgeQueueRequest.newBuilder().setQueueUrl(target).build());
        return micros;
    }

    private static List<Message> receive(Endpoint node) {
        return node.queues().receiveMessage(Requests.receive("in", 0).build()).getMessagesList();
    }

    private void sendAndDelete(Route route, List<Message> messages) {
        var send = SendMessageBatchRequest.newBuilder().setQueueUrl(route.target());
        var delete = DeleteMessageBatchRequest.newBuilder().setQueueUrl("in");
        for (Message message : messages) {
            send.addEntriesBuilder().setId(message.getMessageId()).setMessageBody(message.getBody());
            delete.addEntriesBuilder().setId(message.getMessageId()).setReceiptHandle(message.getReceiptHandle());
        }
        assertThat(route.targetNode().queues().sendMessageBatch(send.build()).getFailedList())
                .isEmpty();
        assertThat(route.source().queues().deleteMessageBatch(delete.build()).getFailedList())
                .isEmpty();
    }

    private void deleteAndSend(Route route, List<Message> messages) {
        var request = DeleteAndSendBatchRequest.newBuilder().setQueueUrl("in");
        for (Message message : messages) {
            request.addEntries(Outputs.entry(message, Outputs.toQueue(route.target(), message.getBody())).toBuilder()
                    .setId(message.getMessageId()));
        }
        // All entries have one target, so a full channel throttles all or none.
        await().atMost(Cluster.HEALTHY_WITHIN)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() -> assertThat(route.source()
                                .queues()
                                .deleteAndSendBatch(request.build())
                                .getFailedList())
                        .isEmpty());
    }

    private Duration cpuTime() {
        return cluster.nodes().stream().map(NodeProcess::cpuTime).reduce(Duration.ZERO, Duration::plus);
    }

    private static void inParallel(Runnable caller) throws Exception {
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Object> done : callers.invokeAll(Collections.nCopies(CALLERS, Executors.callable(caller)))) {
                done.get();
            }
        }
    }
}
