package io.sluice.node.command;

/** Records for one shard. */
public record ShardBatch(int shard, int count, Bytes records) {}
