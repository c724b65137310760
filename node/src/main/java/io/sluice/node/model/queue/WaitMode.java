package io.sluice.node.model.queue;

/**
 * Whether a receive is a long poll. If a standard queue has reached its in-flight limit, a long poll returns no
 * messages and a short poll an error, as in AWS.
 */
public enum WaitMode {
    SHORT,
    LONG,
    /** The receive does not say. The queue's wait time decides when the receive is applied. */
    AS_THE_QUEUE;

    /**
     * True if the receive waits.
     *
     * @param queueWaitMillis default wait time of long polls on the queue
     */
    public boolean waits(long queueWaitMillis) {
        return this == LONG || (this == AS_THE_QUEUE && queueWaitMillis > 0);
    }
}
