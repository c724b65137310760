package io.sluice.client.consumer;

import java.util.concurrent.TimeUnit;

/**
 * Decides how many messages a consumer asks for: one for each handler, plus as many as they finish in half a second. So
 * slow handlers leave messages to other consumers, and a crash counts against few. Not thread-safe.
 */
final class AdaptivePrefetch {
    /** A message that has waited so long for a handler returns to the queue. */
    static final long WAITING_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private static final double MEMORY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final int concurrency;
    private final int prefetchMax;

    /** Decays, so that it counts about those of the last {@link #MEMORY_NANOS}. */
    private double successes;

    private long decayedNanos;

    AdaptivePrefetch(int concurrency, int prefetchMax, long nowNanos) {
        this.concurrency = concurrency;
        this.prefetchMax = prefetchMax;
        this.decayedNanos = nowNanos;
    }

    void succeeded() {
        successes++;
    }

    void tick(long nowNanos) {
        successes *= Math.exp((decayedNanos - nowNanos) / MEMORY_NANOS);
        decayedNanos = nowNanos;
    }

    /**
     * Returns the further credit that is worth a request now, or 0.
     *
     * @param held all messages of the consumer, also those that are being acknowledged or returned
     * @param unfinished those that wait or are being handled
     * @param blocked those that wait for an earlier one of their message group, and so occupy no handler
     * @param open credit that the node has not used yet
     */
    int credit(int held, int unfinished, int blocked, int open) {
        int target = (int) Math.min(concurrency + successes, prefetchMax);
        int forIdleHandlers = Math.min(concurrency - (unfinished - blocked), prefetchMax - unfinished);
        int credit = Math.min(Math.max(target - unfinished, forIdleHandlers), 2 * prefetchMax - held) - open;
        return credit >= target / 4 || forIdleHandlers > open ? Math.max(0, credit) : 0;
    }
}
