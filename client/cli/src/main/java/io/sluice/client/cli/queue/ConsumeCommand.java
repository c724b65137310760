package io.sluice.client.cli.queue;

import io.sluice.client.QueueClient;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.ReceivedMessages;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import io.sluice.client.consumer.ConsumerSettings;
import io.sluice.client.consumer.ConsumerStats;
import io.sluice.client.consumer.QueueConsumer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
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
        description = {
            "Prints messages as they arrive, one per line, and deletes them; with -o json, prints one object each.",
            "Deletes a message only when the reader of a pipe has read it, or a file has it on its disk.",
            "Prints to stderr why messages are held back."
        })
public final class ConsumeCommand implements Callable<Integer> {
    private static final long LOOK_MILLIS = 50;
    private static final int LOOKS_PER_SECOND = 20;
    private static final int PREFETCH = 100;

    /** How long the last messages of {@code --count} may wait for the confirmation of their deletes. */
    private static final int CONFIRMATION_SECONDS = 10;

    /** How long a stop waits for the message that is being printed. */
    private static final Duration DRAIN = Duration.ofSeconds(1);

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
            description = "Stops when the cluster has had no message for this long (default: never). Fails if it does"
                    + " not answer, and exits with 4 if it holds messages back.",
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

    private final AtomicLong printed = new AtomicLong();
    private final CompletableFuture<CommandFailure> outputFailure = new CompletableFuture<>();
    private volatile boolean printing;
    private long deleted;
    private String toldWithheld = "";

    @Override
    public Integer call() throws InterruptedException {
        ConsumerSettings settings = ConsumerSettings.of(1)
                .withPrefetch(PREFETCH)
                .withDrain(DRAIN)
                .withVisibility(Duration.ofSeconds(visibilitySeconds))
                .withHeartbeat(Duration.ofSeconds(heartbeatSeconds))
                .withName(name);
        return cluster.run((client, out) -> {
            boolean empty = false;
            while (!empty && wanted() > 0) {
                boolean idle = follow(client.queues(), settings, out);
                empty = idle && wanted() > 0 && !takeOne(client.queues(), settings, out);
            }
            if (deleted < printed.get()) {
                throw new CommandFailure(
                        ExitCode.ERROR,
                        "the cluster did not confirm " + (printed.get() - deleted) + " of " + printed.get()
                                + " deletes; those messages were printed, and may come again");
            }
        });
    }

    private long wanted() {
        return count > 0 ? count - printed.get() : Long.MAX_VALUE;
    }

    /** Runs a consumer until it has settled all the messages that are wanted, or is idle; true for the latter. */
    private boolean follow(QueueClient queues, ConsumerSettings settings, Output out) throws InterruptedException {
        long wanted = wanted();
        QueueConsumer consumer =
                QueueConsumer.start(queues, queue.nameOrUrl(), settings, wanted, message -> handle(message, out));
        Thread stop = new Thread(consumer::close, "sluice-consume-stop");
        Runtime.getRuntime().addShutdownHook(stop);
        boolean idle;
        try (consumer) {
            idle = watch(queues, consumer, wanted);
        }
        Runtime.getRuntime().removeShutdownHook(stop);
        deleted += consumer.stats().acknowledged();
        return idle;
    }

    /** A second counts as idle if nothing was printed in it, and the cluster has answered at its end. */
    private boolean watch(QueueClient queues, QueueConsumer consumer, long wanted) throws InterruptedException {
        long quietLooks = 0;
        long printedBefore = printed.get();
        while (true) {
            pause(consumer);
            ConsumerStats stats = consumer.stats();
            tellWithheld(stats.withheld());
            if (stats.acknowledged() + stats.released() + stats.failedSteps() + stats.leasesLost() >= wanted) {
                return false;
            }
            quietLooks = printing || printed.get() > printedBefore ? 0 : quietLooks + 1;
            printedBefore = printed.get();
            long quietSecondsMax = stats.received() >= wanted ? CONFIRMATION_SECONDS : idleSeconds;
            if (quietSecondsMax > 0 && quietLooks > 0 && quietLooks % LOOKS_PER_SECOND == 0) {
                requireAnswer(queues);
                if (quietLooks / LOOKS_PER_SECOND >= quietSecondsMax) {
                    return stats.received() < wanted;
                }
            }
        }
    }

    /** A stream says nothing while its queue is empty, and neither does a frozen node. */
    private void requireAnswer(QueueClient queues) {
        try {
            queues.attributes(queue.nameOrUrl(), List.of("ApproximateNumberOfMessages"));
        } catch (SluiceException.Rejected answered) {
            // The key may lack this permission. The last receive needs none of its own.
        }
    }

    /** Only the leader's answer to a receive proves that the queue is empty; false if it is. */
    private boolean takeOne(QueueClient queues, ConsumerSettings settings, Output out) throws InterruptedException {
        ReceiveOptions options = ReceiveOptions.upTo(1)
                .withWait(Duration.ofSeconds(1))
                .withVisibility(settings.visibility())
                .withConsumer(name);
        ReceivedMessages received = queues.poll(queue.nameOrUrl(), options);
        if (received.messages().isEmpty() && !received.withheld().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.CONDITION, "the queue is not empty; messages are held back: " + received.withheld());
        }
        for (ReceivedMessage message : received.messages()) {
            print(message, out);
            deleted += queues.deleteBatch(queue.nameOrUrl(), List.of(message.receipt()))
                    .successful()
                    .size();
        }
        return !received.messages().isEmpty();
    }

    private void handle(ReceivedMessage message, Output out) throws InterruptedException {
        printing = true;
        try {
            print(message, out);
        } catch (CommandFailure failure) {
            outputFailure.complete(failure);
            // Until the stop interrupts it. Otherwise the waiting messages would fail too, and each use an attempt.
            new CountDownLatch(1).await();
            throw failure;
        } finally {
            printing = false;
        }
    }

    /** When this returns, the message may be deleted. */
    private void print(ReceivedMessage message, Output out) throws InterruptedException {
        if (out.json()) {
            out.object(MessageView.object(message));
        } else {
            out.line(message.body());
        }
        out.awaitReader();
        out.sync();
        printed.incrementAndGet();
    }

    /** Prints the reason why messages are held back if it has changed. */
    private void tellWithheld(String withheld) {
        if (!withheld.equals(toldWithheld)) {
            String line =
                    withheld.isEmpty() ? "messages are no longer held back" : "messages are held back: " + withheld;
            cluster.err().println("sluice: " + line);
            toldWithheld = withheld;
        }
    }

    /** Waits briefly. Throws if the output has failed, or if the consumer has stopped by itself or for a signal. */
    private void pause(QueueConsumer consumer) throws InterruptedException {
        if (outputFailure.isDone()) {
            throw outputFailure.join();
        }
        try {
            consumer.stopped().get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            throw new InterruptedException("the process is ending");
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
