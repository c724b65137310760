package io.sluice.client.bench.queue;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends as fast as sends are acknowledged: each slot starts its next call when the previous one ends. Slots run on the
 * transport threads and never block.
 */
final class ClosedLoop {
    private final Run run;
    private final SendWorker lane;
    private final AtomicLong left;
    private final AtomicBoolean stopped = new AtomicBoolean();

    /** Sends until it is stopped or has sent {@code messagesMax} messages. */
    ClosedLoop(Run run, SendWorker lane, long messagesMax) {
        this.run = run;
        this.lane = lane;
        this.left = new AtomicLong(messagesMax);
    }

    void start(int slots) {
        for (int i = 0; i < slots; i++) {
            next();
        }
    }

    void stop() {
        stopped.set(true);
    }

    /** Whether no call is in progress and none will follow. */
    boolean over() {
        return (stopped.get() || left.get() <= 0) && lane.open() == 0;
    }

    private void next() {
        if (!stopped.get()) {
            run.throttle().pass(this::send);
        }
    }

    private void send() {
        if (stopped.get()) {
            return;
        }
        int batch = run.options().batch();
        long before = left.getAndAdd(-batch);
        if (before > 0) {
            lane.send((int) Math.min(batch, before), System.nanoTime(), 0, this::next);
        }
    }
}
