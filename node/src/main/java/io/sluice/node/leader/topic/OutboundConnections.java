package io.sluice.node.leader.topic;

/**
 * Bounds the requests in flight from all topics and pipes of a node to outside endpoints, because each may hold a file
 * descriptor. A quarter is reserved for endpoints that respond quickly. Thread-safe.
 */
public final class OutboundConnections {
    private final int max;
    private int used;

    public OutboundConnections(int max) {
        this.max = max;
    }

    public synchronized int available(boolean slow) {
        return Math.max(0, (slow ? max - max / 4 : max) - used);
    }

    public synchronized boolean tryAcquire(boolean slow) {
        boolean free = available(slow) > 0;
        used += free ? 1 : 0;
        return free;
    }

    public synchronized void release() {
        used--;
    }
}
