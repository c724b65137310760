package io.sluice.node.model.topic;

/**
 * A message that waits for an outside endpoint, or has failed to reach it.
 *
 * @param number counts the deliveries of its subscription
 * @param dueMillis log time of the next attempt, or of the failure
 * @param attempts made so far
 * @param bytes what it counts towards the limits
 */
public record OutboundDelivery(long number, DeliveryKind kind, long dueMillis, int attempts, int bytes) {

    public OutboundDelivery scheduled(long millis, int made) {
        return new OutboundDelivery(number, kind, millis, made, bytes);
    }
}
