package io.sluice.node.model.queue;

/**
 * Identifies one receive of a message.
 *
 * @param sequence sequence of the message in its queue
 * @param lease number of this receive among those of the message, from 1
 */
public record Receipt(long sequence, long lease) {}
