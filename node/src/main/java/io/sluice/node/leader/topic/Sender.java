package io.sluice.node.leader.topic;

import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.OutboundDelivery;
import java.util.concurrent.CompletableFuture;

/** Sends to the outside endpoint of one subscription version, by its delivery policy. */
public interface Sender {
    /** Most attempts in a second. */
    int rate();

    /**
     * Makes one attempt; after the last one it passes the message to the dead-letter queue. Fails only if the attempt
     * is to be repeated without being counted.
     *
     * @param written may be run as soon as the attempt no longer holds the message in memory
     */
    CompletableFuture<Sent> send(OutboundDelivery delivery, JournalBatch message, long nowMillis, Runnable written);

    /**
     * True while the endpoint has asked to get no requests at all, while the topic's policy refuses the subscription,
     * and after a restore until it is resumed.
     */
    default boolean isPaused() {
        return false;
    }

    /** An attempt, and the pause before the next if there is one. */
    record Sent(DeliveryAttempt attempt, long pauseMillis, boolean deadLettered) {}
}
