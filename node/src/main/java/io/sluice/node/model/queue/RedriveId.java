package io.sluice.node.model.queue;

import io.sluice.node.model.ResourceId;

/** A redrive: the queue that messages leave, and the number of the move task there. */
public record RedriveId(ResourceId queue, long number) {}
