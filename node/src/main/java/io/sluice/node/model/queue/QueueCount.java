package io.sluice.node.model.queue;

import io.sluice.node.model.ResourceId;

/**
 * The counters of a queue, as its last command left them.
 *
 * @param added grows by one with each message
 * @param stored messages in any state
 */
public record QueueCount(ResourceId queue, long added, long stored) {}
