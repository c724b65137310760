package io.sluice.client.consumer;

import io.sluice.client.ReceivedMessage;

/**
 * Handles a message. When {@link #handle} returns, the message is deleted; when it throws, the message returns to the
 * queue. The consumer extends the visibility timeout meanwhile; see {@link ConsumerSettings#extendMax}. The thread is
 * interrupted after {@link ConsumerSettings#handlerTimeout}, at the end of the drain time, and when the message's lease
 * is lost. The message is then not deleted, even if the handler returns. A message may be delivered more than once, as
 * with every standard queue. A handler can add outputs to its {@link Delivery}, and can throw {@link Reject}.
 */
@FunctionalInterface
public interface MessageHandler {

    /** Handles one message on a thread of the consumer. */
    void handle(ReceivedMessage message) throws Exception;
}
