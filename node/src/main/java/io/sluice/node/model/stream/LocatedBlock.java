package io.sluice.node.model.stream;

import io.sluice.node.model.ResourceId;

/** A block of the tier with its shard. */
public record LocatedBlock(ResourceId stream, int shard, TierBlock block) {}
