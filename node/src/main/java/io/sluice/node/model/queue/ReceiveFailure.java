package io.sluice.node.model.queue;

/**
 * A receive after which the message was not deleted.
 *
 * @param receive number of the receive among those of the message, from 1
 * @param receivedMillis log time of the receive
 * @param endedMillis log time at which it failed
 * @param consumer name that the consumer gave; may be empty
 * @param reason reason that the consumer gave, or else {@link #RELEASED} or {@link #TIMED_OUT}
 */
public record ReceiveFailure(long receive, long receivedMillis, long endedMillis, String consumer, String reason) {
    /** The consumer returned the message without a reason. */
    public static final String RELEASED = "released";

    /** The consumer rejected the message without a reason. */
    public static final String REJECTED = "rejected";

    /** The visibility timeout expired. */
    public static final String TIMED_OUT = "timeout";
}
