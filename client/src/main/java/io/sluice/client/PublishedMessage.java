package io.sluice.client;

/** A message that a topic has stored; its sequence number is empty on standard topics. */
public record PublishedMessage(String messageId, String sequenceNumber) {}
