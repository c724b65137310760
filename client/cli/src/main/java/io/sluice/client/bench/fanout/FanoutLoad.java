package io.sluice.client.bench.fanout;

import io.sluice.client.SluiceException;
import io.sluice.client.bench.load.Bodies;
import io.sluice.client.bench.load.Meter;
import io.sluice.client.bench.load.Progress;
import io.sluice.client.bench.load.Window;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Sends to a topic or stream and reads all of it. With a rate, latency counts from when a call was due. */
public final class FanoutLoad implements AutoCloseable {
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final long PAUSE_NANOS = 10_000_000;

    private final FanoutTarget target;
    private final FanoutOptions options;
    private final long startNanos = System.nanoTime();
    private final Bodies bodies;
    private final Meter meter;
    private final FanoutLedger ledger;
    private final List<Thread> senders = new ArrayList<>();
    private final List<Thread> pollers = new ArrayList<>();
    private volatile boolean sending = true;
    private volatile boolean reading = true;
    private volatile long receivedNanos;
    private volatile @Nullable RuntimeException fatal;

    private FanoutLoad(FanoutTarget target, FanoutOptions options) {
        this.target = target;
        this.options = options;
        long fromNanos = startNanos + options.warmupSeconds() * SECOND_NANOS;
        this.bodies = new Bodies(Bodies.newRun(), options.sizeBytes(), startNanos);
        this.meter = new Meter(new Window(fromNanos, fromNanos + options.seconds() * SECOND_NANOS));
        this.ledger = new FanoutLedger(options.senders(), target.readers());
    }

    /** Runs in the background until its time is over or {@link #stop} is called. Closing it closes the target. */
    public static FanoutLoad start(FanoutTarget target, FanoutOptions options) {
        FanoutLoad load = new FanoutLoad(target, options);
        if (!target.readsAfterwards()) {
            load.startReaders();
        }
        IntStream.range(0, options.senders()).forEach(sender -> load.senders.add(thread(() -> load.send(sender))));
        return load;
    }

    /** Messages acknowledged so far. */
    public long acknowledged() {
        return meter.acknowledged();
    }

    /** Ends the sending early. */
    public void stop() {
        sending = false;
    }

    /** Waits for the end and for the readers, with a line of progress each second. */
    public FanoutResult await(Consumer<String> out) throws InterruptedException {
        Progress progress = new Progress(meter, this::unread, out);
        for (Thread sender : senders) {
            while (sender.isAlive()) {
                TimeUnit.SECONDS.timedJoin(sender, 1);
                if (sender.isAlive()) {
                    progress.line(System.nanoTime() - meter.window().fromNanos() < 0 ? "warmup" : "measure");
                }
            }
        }
        long sentNanos = System.nanoTime();
        if (target.readsAfterwards()) {
            startReaders();
        }
        for (int second = 0; second < options.drainSeconds() && fatal == null && lacksMessages(); second++) {
            TimeUnit.SECONDS.sleep(1);
            progress.line("drain");
        }
        reading = false;
        for (Thread poller : pollers) {
            poller.join();
        }
        if (fatal != null) {
            throw fatal;
        }
        Map<String, Long> faults = new LinkedHashMap<>(Map.of(FanoutResult.UNANSWERED, meter.failed()));
        if (options.verify()) {
            ledger.report(faults);
        }
        return new FanoutResult(
                meter.acknowledged(),
                meter.deleted(),
                meter.acknowledgedPerSecond(),
                target.readsAfterwards()
                        ? (double) meter.deleted() * SECOND_NANOS / Math.max(1, receivedNanos - sentNanos)
                        : meter.deletedPerSecond(),
                progress.acknowledgeMillis(),
                progress.endToEndMillis(),
                meter.longestStallMillis(true),
                faults);
    }

    @Override
    public void close() {
        sending = false;
        reading = false;
        target.close();
    }

    private void startReaders() {
        target.pollers(new Receiver()).forEach(poller -> pollers.add(thread(() -> poll(poller))));
    }

    private void send(int sender) {
        long call = 0;
        for (long now = System.nanoTime(); sending && now - meter.window().toNanos() < 0; now = System.nanoTime()) {
            double before = (double) (call * options.senders() + sender) * options.batch();
            long dueNanos = options.rate() == 0 ? now : startNanos + (long) (before / options.rate() * SECOND_NANOS);
            if (dueNanos - now > 0) {
                LockSupport.parkNanos(Math.min(SECOND_NANOS, dueNanos - now));
            } else if (options.rate() == 0 && readersLag()) {
                pauseForReaders();
            } else {
                long first = call++ * options.batch();
                attempt(() -> sendBatch(sender, first, dueNanos));
            }
        }
    }

    private boolean readersLag() {
        return unread() / target.readers() > target.lagMax();
    }

    /** One sender at a time pauses and the others block, so that they do not all wake up again and again. */
    private synchronized void pauseForReaders() {
        if (sending && System.nanoTime() - meter.window().toNanos() < 0 && readersLag()) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private void sendBatch(int sender, long first, long dueNanos) {
        target.send(
                sender,
                first,
                LongStream.range(first, first + options.batch())
                        .mapToObj(number -> bodies.bytes(sender, number, dueNanos))
                        .toList());
        long nowNanos = System.nanoTime();
        meter.acknowledgedOne(dueNanos, nowNanos);
        meter.acknowledged(options.batch(), nowNanos);
        if (options.verify()) {
            ledger.acknowledged(sender, first, options.batch());
        }
    }

    private void poll(Runnable poller) {
        while (reading) {
            attempt(poller);
        }
    }

    private boolean lacksMessages() {
        return ledger.lost() > 0 || (target.readsAfterwards() && unread() > 0);
    }

    private long unread() {
        return meter.acknowledged() * target.readers() - meter.deleted();
    }

    /** A call without an answer is counted; a rejection ends the load, because it would repeat. */
    private void attempt(Runnable call) {
        try {
            call.run();
        } catch (SluiceException.TimedOut | SluiceException.Unavailable unanswered) {
            meter.failed(1);
        } catch (RuntimeException e) {
            fatal = e;
            sending = false;
            reading = false;
        }
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "sluice-load");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Checks and counts what the readers get. */
    private final class Receiver implements FanoutTarget.Sink {
        @Override
        public void accept(int reader, int partition, List<String> messages, IntPredicate redelivered) {
            acceptBytes(
                    reader,
                    partition,
                    messages.stream()
                            .map(text -> ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)))
                            .toList(),
                    redelivered);
        }

        @Override
        public void acceptBytes(int reader, int partition, List<ByteBuffer> messages, IntPredicate redelivered) {
            long nowNanos = System.nanoTime();
            List<Optional<Bodies.Header>> headers =
                    messages.stream().map(bodies::check).toList();
            headers.forEach(header -> header.ifPresent(known -> meter.receivedOne(known.intendedNanos(), nowNanos)));
            meter.deleted(messages.size(), nowNanos);
            if (!messages.isEmpty()) {
                receivedNanos = nowNanos;
            }
            if (options.verify()) {
                ledger.received(reader, partition, headers, redelivered);
            }
        }
    }
}
