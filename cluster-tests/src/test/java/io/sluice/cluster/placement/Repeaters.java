package io.sluice.cluster.placement;

import io.sluice.cluster.harness.StopSignal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;

/** Threads that each repeat a call until they are stopped. */
final class Repeaters implements AutoCloseable {
    private final StopSignal stop = new StopSignal();
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();

    /** Calls with 1, 2 and so on, once in each interval at most. The first failure ends the thread. */
    void start(Duration interval, IntConsumer call) {
        Runnable loop = () -> {
            long nextNanos = System.nanoTime();
            for (int number = 1; !stop.within(Duration.ofNanos(nextNanos - System.nanoTime())); number++) {
                nextNanos = Math.max(nextNanos + interval.toNanos(), System.nanoTime());
                call.accept(number);
            }
        };
        threads.add(CompletableFuture.runAsync(loop, Thread.ofPlatform().name("repeater")::start));
    }

    /** Waits for the running calls, and throws the failure of any thread. */
    void finish() {
        stop.stop();
        threads.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        stop.stop();
    }
}
