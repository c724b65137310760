package io.sluice.cluster.outputs;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.consumer.ConsumerSettings;
import io.sluice.client.consumer.Delivery;
import io.sluice.client.consumer.QueueConsumer;
import io.sluice.client.consumer.Reject;
import io.sluice.client.preset.Recommended;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A process that does all three steps of {@link OrderPipelineTest}. An order is a number. */
final class PipelineWorker implements AutoCloseable {
    static final Duration LEASE = Duration.ofSeconds(5);

    private static final int CUSTOMERS = 1_000;

    private final Process process;

    PipelineWorker(Cluster cluster) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                PipelineWorker.class.getName()));
        cluster.endpoints().stream().map(Endpoint::address).forEach(command::add);
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        cluster.directory().resolve("workers.log").toFile()))
                .start();
    }

    void signal(String name) {
        Commands.run("kill", "-" + name, Long.toString(process.pid()));
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    static void main(String[] addresses) throws IOException {
        SluiceClient client = SluiceClient.builder(addresses).build();
        ConsumerSettings settings = Recommended.worker(32).withVisibility(LEASE);
        var unused = List.of(
                QueueConsumer.start(client.queues(), "orders", settings, PipelineWorker::pay),
                QueueConsumer.start(client.queues(), "to-ship", settings, PipelineWorker::pack),
                QueueConsumer.start(
                        client.queues(),
                        "shipments.fifo",
                        settings,
                        message -> Delivery.current().send("shipped", OutgoingMessage.of(message.body()))));
        // The input closes with the test's process, so no worker outlives it.
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    /** Some orders fail after their output was added, and some are rejected until they are redriven. */
    private static void pay(ReceivedMessage message) {
        int order = Integer.parseInt(message.body());
        Delivery.current().publish("paid", TopicMessage.of(message.body() + "\n"));
        if (order % 200 == 7 && message.firstMessageId().equals(message.messageId())) {
            throw new Reject("no address in order " + order);
        }
        if (order % 200 == 3 && "1".equals(message.systemAttributes().get("ApproximateReceiveCount"))) {
            throw new IllegalStateException("no answer for order " + order);
        }
    }

    /** A new deduplication id for each attempt, so that the FIFO queue hides no repeat. */
    private static void pack(ReceivedMessage message) {
        String order = message.body().strip();
        Delivery.current()
                .send(
                        "shipments.fifo",
                        OutgoingMessage.of(order)
                                .withGroup("customer-" + Integer.parseInt(order) % CUSTOMERS)
                                .withDeduplicationId(UUID.randomUUID().toString()));
    }
}
