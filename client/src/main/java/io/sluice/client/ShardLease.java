package io.sluice.client;

/**
 * One assignment of a shard to a member of a consumer group.
 *
 * @param fencingNumber higher than that of every earlier owner. A store that refuses lower numbers than it has seen is
 *     safe from an owner that does not know yet that it lost the shard.
 */
public record ShardLease(String shardId, long fencingNumber) {}
