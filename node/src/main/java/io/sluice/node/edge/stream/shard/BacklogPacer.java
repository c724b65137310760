package io.sluice.node.edge.stream.shard;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Holds back responses with old records while the processors are busy, so that live traffic goes first. Thread-safe.
 */
public final class BacklogPacer {
    public static final long TICK_MILLIS = 200;
    public static final long OLD_MILLIS = 60_000;
    public static final long HELD_MILLIS_MAX = 1_000;

    private static final long TICK_BYTES = 512 << 10;

    /** A reader of several shards waits at the other nodes between its calls to this one. */
    private static final int WATCHED_TICKS = 10;

    private final BooleanSupplier processorsHaveRoom;
    private final Queue<Held> held = new ConcurrentLinkedQueue<>();
    private final AtomicInteger ticksToWatch = new AtomicInteger();
    private volatile boolean busy;

    /** What the last released response had beyond its tick. Used by the ticking thread only. */
    private long excessBytes;

    private record Held(CompletableFuture<Void> turn, long bytes) {}

    public BacklogPacer(BooleanSupplier processorsHaveRoom) {
        this.processorsHaveRoom = processorsHaveRoom;
    }

    /**
     * Releases one response, or all if the processors have room. A large response also uses up the next ticks. Measures
     * only while somebody reads old records.
     */
    public void tick() {
        boolean asked = ticksToWatch.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
        busy = (asked || !held.isEmpty()) && !processorsHaveRoom.getAsBoolean();
        held.removeIf(response -> response.turn.isDone());
        if (busy && excessBytes > 0) {
            excessBytes -= TICK_BYTES;
            return;
        }
        excessBytes = 0;
        for (Held next = held.poll(); next != null; next = busy ? null : held.poll()) {
            excessBytes = busy ? next.bytes - TICK_BYTES : 0;
            next.turn.complete(null);
        }
    }

    /** Whether nobody reads old records, so that ticks may be rarer. */
    public boolean isIdle() {
        return ticksToWatch.get() == 0 && held.isEmpty();
    }

    public boolean holds(long ageMillis) {
        if (ageMillis < OLD_MILLIS) {
            return false;
        }
        ticksToWatch.set(WATCHED_TICKS);
        return busy;
    }

    public CompletableFuture<Void> turn(long bytes, long millisMax) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        held.add(new Held(turn, bytes));
        return turn.completeOnTimeout(null, millisMax, TimeUnit.MILLISECONDS);
    }
}
