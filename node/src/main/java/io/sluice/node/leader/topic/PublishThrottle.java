package io.sluice.node.leader.topic;

import io.sluice.node.model.Limits;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Slows the publishers of one topic while its deliveries are behind. Accepting a message is cheaper than delivering it,
 * so publishers would otherwise take the processors and fill the journal. Publishes keep their order. Their callers'
 * memory budgets bound those that wait. Thread-safe.
 */
final class PublishThrottle {
    /** Undelivered messages beyond which one may be published for every two delivered. */
    static final long LAG_MAX = 2L * Limits.DELIVERY_ROUND_MAX;

    /** No publish waits for more ticks, whatever holds the deliveries up. */
    static final int TICKS_MAX = 3;

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private long published;
    private long delivered;
    private long credit;
    private long ticks;

    private record Waiting(int messages, long sinceTick, Runnable publish) {}

    /** Begins with the first message that is not delivered; with 0, the lag counts from the next one published. */
    PublishThrottle(long next) {
        delivered = next;
    }

    /** Runs {@code publish}, which must not block, now or later. */
    synchronized void submit(int messages, Runnable publish) {
        waiting.add(new Waiting(messages, ticks, publish));
        release();
    }

    synchronized void published(long number) {
        published = Math.max(published, number);
        if (delivered == 0) {
            delivered = number;
        }
    }

    synchronized void deliveredBefore(long next) {
        if (next > delivered) {
            credit = delivered == 0 ? 0 : (next - delivered + 1) / 2;
            delivered = next;
            release();
        }
    }

    synchronized void tick() {
        ticks++;
        release();
    }

    /** Lets all publishes pass from now on. */
    synchronized void open() {
        delivered = Long.MAX_VALUE;
        release();
    }

    private void release() {
        while (!waiting.isEmpty()
                && (published - delivered < LAG_MAX
                        || credit > 0
                        || ticks - waiting.element().sinceTick() >= TICKS_MAX)) {
            Waiting next = waiting.remove();
            credit -= next.messages();
            next.publish().run();
        }
    }
}
