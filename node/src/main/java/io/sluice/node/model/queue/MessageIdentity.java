package io.sluice.node.model.queue;

import io.sluice.node.model.ResourceId;

/** Identity of a message: the queue that it was sent to and its sequence there. */
public record MessageIdentity(ResourceId queue, long sequence) {}
