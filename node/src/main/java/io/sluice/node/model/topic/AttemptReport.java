package io.sluice.node.model.topic;

/**
 * An attempt, and the waiting delivery that it was for.
 *
 * @param number of the delivery; 0 if the attempt is only to be listed
 * @param dueMillis when the delivery was due
 * @param retryMillis when it is due again, if it is retried
 */
public record AttemptReport(
        long subscription, long number, long dueMillis, long retryMillis, DeliveryAttempt attempt) {}
