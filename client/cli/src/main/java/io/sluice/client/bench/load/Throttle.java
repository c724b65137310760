package io.sluice.client.bench.load;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Pauses senders while too many messages wait in the queue, so that the benchmark measures the whole path of a message
 * instead of filling the queue. Holds at most one entry per slot. Thread-safe.
 */
public final class Throttle {
    private final BooleanSupplier full;
    private final ConcurrentLinkedQueue<Runnable> held = new ConcurrentLinkedQueue<>();

    public Throttle(BooleanSupplier full) {
        this.full = full;
    }

    /** Runs {@code send} now, or later when the queue has room. */
    public void pass(Runnable send) {
        if (!full.getAsBoolean()) {
            send.run();
            return;
        }
        held.add(send);
        // Room may have appeared between the check and the add.
        resume();
    }

    /** Runs waiting sends while there is room; called when messages have left the queue. */
    public void resume() {
        while (!held.isEmpty() && !full.getAsBoolean()) {
            @Nullable Runnable next = held.poll();
            if (next != null) {
                next.run();
            }
        }
    }

    /** Runs all waiting sends, so that they notice the end of the run. */
    public void release() {
        for (Runnable next = held.poll(); next != null; next = held.poll()) {
            next.run();
        }
    }
}
