package io.sluice.node.model.topic;

/**
 * One attempt to deliver a message.
 *
 * @param attempt counted from 1
 * @param millis log time of its start
 * @param status the protocol's status code; 0 if there was none
 * @param answer the beginning of the answer, the error, or the captured message
 */
public record DeliveryAttempt(
        String messageId,
        int attempt,
        long millis,
        int durationMillis,
        AttemptOutcome outcome,
        int status,
        String answer) {}
