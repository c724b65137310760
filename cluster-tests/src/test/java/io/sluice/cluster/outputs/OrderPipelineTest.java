package io.sluice.cluster.outputs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.BrowseMessagesRequest;
import io.sluice.api.v1.BrowseMessagesResponse;
import io.sluice.api.v1.ListMessageMoveTasksRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.RedriveDeadLettersRequest;
import io.sluice.api.v1.Relocation;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.QueueSender;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.DeliveredFiles;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Relocations;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Orders pass a queue and a topic, and from there both Firehose and two further queues, of which one is FIFO. No part
 * has an idempotency key. Meanwhile workers and nodes die, leases run out, dead letters return and queues relocate.
 */
@Tag("faults")
final class OrderPipelineTest {
    private static final int ORDERS = Integer.getInteger("orders", 100_000);
    private static final int ROUNDS = 5;
    private static final List<String> QUEUES = List.of("orders", "to-ship", "shipments.fifo");
    private static final Path BUCKETS =
            Path.of("target", "clusters", "pipeline-" + System.nanoTime()).toAbsolutePath();

    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofThree().with("SLUICE_FIREHOSE_DIRECTORY", BUCKETS.toString()));

    private final Cluster cluster = CLUSTER.get();
    private final List<PipelineWorker> workers = new ArrayList<>();

    @AutoClose
    private final SluiceClient client = cluster.client();

    private long deadLetters;

    @AfterEach
    void endWorkers() {
        workers.forEach(PipelineWorker::close);
    }

    @Test
    @Timeout(1800)
    void eachOrderIsExactlyOnceAtEachEnd() throws IOException {
        createPipeline();
        workers.add(new PipelineWorker(cluster));
        workers.add(new PipelineWorker(cluster));
        long beganNanos = System.nanoTime();

        for (int round = 0; round < ROUNDS; round++) {
            disturb(round);
        }
        await("all steps")
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    redrive();
                    return isIdle();
                });

        new DeliveredFiles(BUCKETS.resolve("lake")).awaitNumbers(ORDERS);
        System.out.printf(
                "%,d orders and %,d redriven dead letters in %d s%n",
                ORDERS,
                deadLetters,
                Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds());
        assertThat(DeliveredFiles.faults(shipped(), ORDERS)).isEmpty();
        assertThat(deadLetters).isGreaterThanOrEqualTo(ORDERS / 200);
        assertThat(workers).allMatch(PipelineWorker::isAlive);
        assertThat(cluster.reasonsForEnding()).isEmpty();
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    private void createPipeline() throws IOException {
        Files.createDirectories(BUCKETS.resolve("lake"));
        cluster.createQueue("dead", Map.of());
        cluster.createQueue(
                "orders",
                Map.of(
                        "RedrivePolicy",
                        Requests.redrivePolicy("dead", 2),
                        "RetryPolicy",
                        "{\"minSeconds\":1,\"maxSeconds\":2}"));
        cluster.createQueue("to-ship", Map.of());
        cluster.createQueue("shipments.fifo", Map.of("FifoQueue", "true"));
        cluster.createQueue("shipped", Map.of());
        new Operator(cluster).run("firehose create lake --bucket lake --interval 1");
        String topic = client.topics().createTopic("paid");
        Map<String, String> raw = Map.of("RawMessageDelivery", "true");
        client.topics().subscribe(topic, "to-ship", raw);
        client.topics()
                .subscribe(topic, "firehose", "arn:aws:firehose:us-east-1:000000000000:deliverystream/lake", raw);
    }

    /** Each fault strikes while the orders of its round are on their way. */
    private void disturb(int round) throws IOException {
        int share = ORDERS / ROUNDS;
        int first = round * share;
        String queue = QUEUES.get(round % QUEUES.size());
        Relocations relocations = new Relocations(cluster);

        order(first, first + share / 2);
        awaitShipped(first + share / 20);
        workers.removeFirst().close();
        workers.add(new PipelineWorker(cluster));
        Optional<Relocation> relocation = relocations.begin(Relocations.request(queue, round < QUEUES.size()));
        NodeProcess victim = cluster.node(1 + round % 3);
        victim.kill();
        victim.start();
        order(first + share / 2, first + share);

        // The other worker gets the messages of this one, which then deletes them with its old receipts.
        workers.getFirst().signal("STOP");
        await().pollDelay(PipelineWorker.LEASE.plusSeconds(3))
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> true);
        workers.getFirst().signal("CONT");

        cluster.awaitLed();
        relocation.ifPresent(relocations::awaitCompleted);
        redrive();
        System.out.printf("round %d: %,d shipped%n", round, Topics.depth(client, "shipped"));
    }

    private void order(int from, int to) {
        try (QueueSender sender = QueueSender.open(client.queues(), "orders", QueueSender.Limits.defaults())) {
            IntStream.range(from, to).forEach(order -> {
                var unused = sender.send(OutgoingMessage.of(Integer.toString(order)));
            });
        }
    }

    /** Dead letters are missing meanwhile. */
    private void awaitShipped(int orders) {
        await(orders + " shipped")
                .atMost(Duration.ofMinutes(5))
                .until(() -> Topics.depth(client, "shipped") >= orders - Topics.depth(client, "dead"));
    }

    private void redrive() {
        if (Topics.depth(client, "dead") > 0) {
            client.services()
                    .call(
                            QueueServiceGrpc.getRedriveDeadLettersMethod(),
                            RedriveDeadLettersRequest.newBuilder()
                                    .setQueueUrl("dead")
                                    .build());
            var list = ListMessageMoveTasksRequest.newBuilder()
                    .setSourceArn(Requests.arn("dead"))
                    .build();
            deadLetters += await("the redrive")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(
                            () -> client.services()
                                    .call(QueueServiceGrpc.getListMessageMoveTasksMethod(), list)
                                    .getResults(0),
                            task -> task.getStatus().equals("COMPLETED"))
                    .getApproximateNumberOfMessagesMoved();
        }
    }

    /** A repeat may still be on its way when all orders have arrived, so every earlier queue must be empty. */
    private boolean isIdle() {
        Endpoint node = cluster.endpoints().getFirst();
        return Topics.depth(client, "shipped") >= ORDERS
                && Stream.concat(Stream.of("dead"), QUEUES.stream())
                        .allMatch(queue -> Requests.counters(node, queue).equals(List.of(0L, 0L, 0L)));
    }

    private List<String> shipped() {
        List<String> orders = new ArrayList<>();
        var request = BrowseMessagesRequest.newBuilder().setQueueUrl("shipped").setMaxResults(1_000);
        BrowseMessagesResponse page;
        do {
            page = client.services().call(QueueServiceGrpc.getBrowseMessagesMethod(), request.build());
            page.getMessagesList().forEach(message -> orders.add(message.getBody()));
            request.setCursor(page.getCursor());
        } while (page.getMore());
        return orders;
    }
}
