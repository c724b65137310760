package io.sluice.node.model.stream;

/**
 * A place in a shard.
 *
 * @param next number of the first record to read
 */
public record ShardPosition(int shard, long next) {}
