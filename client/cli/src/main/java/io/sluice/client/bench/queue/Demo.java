package io.sluice.client.bench.queue;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.QueueSender;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.bench.load.Gap;
import io.sluice.client.bench.load.KillCommands;
import io.sluice.client.bench.load.LeaderKill;
import io.sluice.client.bench.load.Ledger;
import io.sluice.client.bench.load.Window;
import io.sluice.client.consumer.ConsumerSettings;
import io.sluice.client.consumer.QueueConsumer;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Demonstrates that a cluster loses no messages: a producer and a consumer run while the queue's leader is killed and
 * restarted, and every message is accounted for.
 */
public final class Demo {
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final int CONSUMER_THREADS = 4;

    /** Neither side holds messages back or lingers at a dead node, so that a stall is the cluster's. */
    private static final ConsumerSettings CONSUMER =
            ConsumerSettings.of(CONSUMER_THREADS).withPrefetch(100).withAnswerTimeout(Duration.ofSeconds(3));

    private static final QueueSender.Limits SENDER = new QueueSender.Limits(64, 2000, Duration.ofSeconds(30));
    private static final int LINE_SECONDS = 5;

    private final SluiceClient client;
    private final DemoOptions options;
    private final Consumer<String> progress;
    private final String prefix;
    private final String queue;
    private final Ledger ledger = new Ledger(1);
    private final LongAdder sent = new LongAdder();
    private final LongAdder acknowledged = new LongAdder();
    private final AtomicBoolean sending = new AtomicBoolean(true);

    public Demo(SluiceClient client, DemoOptions options, Consumer<String> progress) {
        this.client = client;
        this.options = options;
        this.progress = progress;
        String run = Integer.toHexString(ThreadLocalRandom.current().nextInt());
        this.queue = "demo-" + run;
        this.prefix = run + "-";
    }

    /**
     * Runs the demo.
     *
     * @throws SluiceException when the queue cannot be created
     */
    public DemoResult run() throws InterruptedException {
        return run(() -> {});
    }

    /**
     * Also starts other loads, so that they span the same time. That begins when the clients are open: their own start
     * is no stall of the cluster.
     */
    public DemoResult run(Runnable startOtherLoads) throws InterruptedException {
        client.queues().createQueue(queue);
        progress.accept("queue " + queue + ", " + options.ratePerSecond() + " messages/s for " + options.seconds()
                + " s, one producer, one consumer");
        CompletableFuture<Gap> deliveries = new CompletableFuture<>();
        long stallNanos;
        Optional<String> trouble = Optional.empty();
        try (QueueSender sender = QueueSender.open(client.queues(), queue, SENDER);
                QueueConsumer consumer = QueueConsumer.start(
                        client.queues(), queue, CONSUMER, message -> received(message, deliveries.join()))) {
            long nowNanos = System.nanoTime();
            Window window = new Window(nowNanos, nowNanos + options.seconds() * SECOND_NANOS);
            Gap acknowledgements = new Gap(window);
            deliveries.complete(new Gap(window));
            startOtherLoads.run();
            Thread producer = new Thread(() -> produce(sender, window, acknowledgements), "sluice-demo-producer");
            producer.setDaemon(true);
            producer.start();
            @Nullable LeaderKill kill = watch(window);
            sending.set(false);
            producer.join(TimeUnit.SECONDS.toMillis(options.drainSeconds()));
            drain(sender);
            if (kill != null) {
                trouble = kill.awaitTrouble();
            }
            consumer.close();
            stallNanos = Math.max(
                    acknowledgements.longestNanos(window.toNanos()),
                    deliveries.join().longestNanos(window.toNanos()));
        }
        DemoResult result = new DemoResult(
                sent.sum(),
                acknowledged.sum(),
                ledger.received(),
                ledger.lost(),
                ledger.duplicated(),
                stallNanos / 1e6,
                trouble);
        client.queues().deleteQueue(queue);
        return result;
    }

    private void produce(QueueSender sender, Window window, Gap acknowledgements) {
        long stepNanos = SECOND_NANOS / options.ratePerSecond();
        for (long number = 0; sending.get(); number++) {
            long waitNanos = window.fromNanos() + number * stepNanos - System.nanoTime();
            try {
                TimeUnit.NANOSECONDS.sleep(Math.max(0, waitNanos));
                send(sender, number, acknowledgements);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (SluiceException e) {
                progress.accept("a send was not taken: " + e.getMessage());
            }
        }
    }

    private void send(QueueSender sender, long number, Gap acknowledgements) {
        sent.increment();
        CompletableFuture<?> unused = sender.send(OutgoingMessage.of(prefix + number))
                .whenComplete((message, failure) -> {
                    if (failure == null) {
                        acknowledged.increment();
                        ledger.acknowledged(0, number);
                        acknowledgements.mark(System.nanoTime());
                    }
                });
    }

    private void received(ReceivedMessage message, Gap deliveries) {
        if (message.body().startsWith(prefix)) {
            ledger.delivered(0, Long.parseLong(message.body().substring(prefix.length())));
            deliveries.mark(System.nanoTime());
        }
    }

    /** Starts killing the leader; returns null when no kill is requested. */
    private @Nullable LeaderKill watch(Window window) throws InterruptedException {
        @Nullable LeaderKill kill = null;
        for (int second = 1; second <= options.seconds(); second++) {
            long waitNanos = window.fromNanos() + second * SECOND_NANOS - System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(Math.max(0, waitNanos));
            if (second % LINE_SECONDS == 0) {
                line(second);
            }
            if (kill == null && !options.killCommand().isBlank() && second >= options.seconds() / 3) {
                KillCommands death = new KillCommands(options.killCommand(), options.restartCommand());
                kill = LeaderKill.start(client, queue, death, LeaderKill.Pace.USUAL, progress);
            }
        }
        return kill;
    }

    private void line(int second) {
        progress.accept(String.format(
                Locale.ROOT, "%4d s  acknowledged %,7d  received %,7d", second, acknowledged.sum(), ledger.received()));
    }

    private void drain(QueueSender sender) throws InterruptedException {
        try {
            sender.close();
        } catch (SluiceException e) {
            progress.accept("some sends were not acknowledged: " + e.getMessage());
        }
        long untilNanos = System.nanoTime() + options.drainSeconds() * SECOND_NANOS;
        while (ledger.lost() > 0 && System.nanoTime() - untilNanos < 0) {
            TimeUnit.MILLISECONDS.sleep(BenchRun.CHECK_INTERVAL.toMillis());
        }
    }
}
