package io.sluice.client.bench.fanout;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A topic whose queues are read only after the measurement. Senders wait for its deliveries, so each acknowledged
 * message stands for one copy in every queue.
 */
public final class UnreadTopicTarget implements FanoutTarget {
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final TopicTarget topic;
    private long checkedNanos = System.nanoTime();

    public UnreadTopicTarget(TopicTarget topic) {
        this.topic = topic;
    }

    @Override
    public void send(int sender, long first, List<byte[]> bodies) {
        awaitDeliveries();
        topic.send(sender, first, bodies);
    }

    private synchronized void awaitDeliveries() {
        if (System.nanoTime() - checkedNanos > CHECK_NANOS) {
            while (topic.isBehind()) {
                LockSupport.parkNanos(CHECK_NANOS);
            }
            checkedNanos = System.nanoTime();
        }
    }

    @Override
    public boolean readsAfterwards() {
        return true;
    }

    @Override
    public int readers() {
        return topic.readers();
    }

    @Override
    public int lagMax() {
        return Integer.MAX_VALUE;
    }

    @Override
    public List<Runnable> pollers(Sink sink) {
        return topic.pollers(sink);
    }

    @Override
    public void close() {
        topic.close();
    }
}
