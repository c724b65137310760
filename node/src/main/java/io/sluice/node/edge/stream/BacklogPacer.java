package io.sluice.node.edge.stream;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Holds back responses with old records while the processors are busy, so that live traffic goes first. Thread-safe.
 */
public final class BacklogPacer {
    public static final long TICK_MILLIS = 200;
    static final long OLD_MILLIS = 60_000;
    static final long HELD_MILLIS_MAX = 1_000;

    private final BooleanSupplier processorsHaveRoom;
    private final Queue<CompletableFuture<Void>> held = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean asked = new AtomicBoolean();
    private volatile boolean busy;

    public BacklogPacer(BooleanSupplier processorsHaveRoom) {
        this.processorsHaveRoom = processorsHaveRoom;
    }

    /** Releases one response, or all if the processors have room. Measures only while somebody reads old records. */
    public void tick() {
        busy = (asked.getAndSet(false) || !held.isEmpty()) && !processorsHaveRoom.getAsBoolean();
        held.removeIf(CompletableFuture::isDone);
        for (CompletableFuture<Void> next = held.poll(); next != null; next = busy ? null : held.poll()) {
            next.complete(null);
        }
    }

    boolean holds(long ageMillis) {
        if (ageMillis < OLD_MILLIS) {
            return false;
        }
        asked.set(true);
        return busy;
    }

    CompletableFuture<Void> turn(long millisMax) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        held.add(turn);
        return turn.completeOnTimeout(null, millisMax, TimeUnit.MILLISECONDS);
    }
}
