package io.sluice.client.cli.queue;

import io.sluice.client.ReceivedMessage;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import io.sluice.client.consumer.ConsumerSettings;
import io.sluice.client.consumer.QueueConsumer;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "consume",
        mixinStandardHelpOptions = true,
        description =
                "Prints messages as they arrive, one per line, and deletes them; with -o json, prints one object each."
                        + " Prints to stderr why messages are held back.")
public final class ConsumeCommand implements Callable<Integer> {
    private static final long LOOK_MILLIS = 50;

    @Mixin
    private Cluster cluster;

    @Mixin
    private NamedQueue queue;

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "0",
            description = "Stops after N messages (default: never).")
    private long count;

    @Option(
            names = "--idle",
            paramLabel = "SECONDS",
            defaultValue = "0",
            description = "Stops when no message has arrived for this long (default: never).",
            converter = Seconds.class)
    private long idleSeconds;

    @Option(
            names = "--visibility",
            paramLabel = "SECONDS",
            defaultValue = "30",
            description = "Visibility timeout: how long messages stay hidden if this process dies"
                    + " (default: ${DEFAULT-VALUE}).",
            converter = Seconds.class)
    private long visibilitySeconds;

    @Option(
            names = "--heartbeat",
            paramLabel = "SECONDS",
            defaultValue = "0",
            description =
                    "Heartbeat timeout, 3 to 300: messages stay leased while this process sends heartbeats, and return"
                            + " to the queue at once when it dies or sends none for this long"
                            + " (default: --visibility applies).",
            converter = Seconds.class)
    private long heartbeatSeconds;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "sluice-consume",
            description = "Consumer name shown in traces and dead letters (default: ${DEFAULT-VALUE}).")
    private String name;

    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong lastNanos = new AtomicLong(System.nanoTime());

    @Override
    public Integer call() throws InterruptedException {
        ConsumerSettings settings = settings();
        return cluster.run((client, out) -> {
            QueueConsumer consumer = QueueConsumer.start(
                    client.queues(),
                    queue.nameOrUrl(),
                    settings,
                    count > 0 ? count : Long.MAX_VALUE,
                    message -> show(message, out));
            Thread stop = new Thread(consumer::close, "sluice-consume-stop");
            Runtime.getRuntime().addShutdownHook(stop);
            lastNanos.set(System.nanoTime());
            try (consumer) {
                String told = "";
                while (!done()) {
                    stoppedByItself(consumer);
                    told = tellWithheld(consumer.stats().withheld(), told);
                }
            }
            Runtime.getRuntime().removeShutdownHook(stop);
        });
    }

    private ConsumerSettings settings() {
        return ConsumerSettings.of(1)
                .withVisibility(Duration.ofSeconds(visibilitySeconds))
                .withHeartbeat(Duration.ofSeconds(heartbeatSeconds))
                .withName(name);
    }

    private void show(ReceivedMessage message, Output out) {
        if (out.json()) {
            out.object(MessageView.object(message));
        } else {
            out.text(message.body());
        }
        taken.incrementAndGet();
        lastNanos.set(System.nanoTime());
    }

    /** Prints the reason why messages are held back if it has changed; returns the last reason printed. */
    private String tellWithheld(String withheld, String told) {
        if (!withheld.equals(told)) {
            String line =
                    withheld.isEmpty() ? "messages are no longer held back" : "messages are held back: " + withheld;
            cluster.err().println("sluice: " + line);
        }
        return withheld;
    }

    private boolean done() {
        boolean enough = count > 0 && taken.get() >= count;
        boolean idle = idleSeconds > 0 && System.nanoTime() - lastNanos.get() > TimeUnit.SECONDS.toNanos(idleSeconds);
        return enough || idle;
    }

    /** Waits briefly, and throws the consumer's exception if it has stopped with one. */
    private static void stoppedByItself(QueueConsumer consumer) throws InterruptedException {
        try {
            consumer.stopped().get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // Still running, as expected.
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException trouble) {
                throw trouble;
            }
            throw new IllegalStateException("the consumer stopped", e);
        }
    }
}
