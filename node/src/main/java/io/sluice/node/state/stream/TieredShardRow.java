package io.sluice.node.state.stream;

/** What the tier has of a shard: the number after its last uploaded record, and the size of its blocks. */
public record TieredShardRow(long next, long bytes) {}
