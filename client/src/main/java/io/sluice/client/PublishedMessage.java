package io.sluice.client;

/**
 * A message that a topic has stored; its sequence number is empty on standard topics.
 *
 * @param replayed whether this is the result of an earlier publish with the same idempotency key
 */
public record PublishedMessage(String messageId, String sequenceNumber, boolean replayed) {}
