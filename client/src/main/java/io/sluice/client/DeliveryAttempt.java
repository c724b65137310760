package io.sluice.client;

import java.time.Duration;
import java.time.Instant;

/**
 * One attempt of a topic to deliver a message.
 *
 * @param attempt counted from 1
 * @param outcome DELIVERED, CAPTURED, RETRYING or FAILED
 * @param status the protocol's status code; 0 if there was none
 * @param answer the beginning of the answer, the error, or the captured message
 */
public record DeliveryAttempt(
        String messageId, int attempt, Instant time, Duration duration, String outcome, int status, String answer) {}
