package io.sluice.node.state.stream;

/**
 * The subscription that may read a shard for a registered consumer.
 *
 * @param millis when it began
 */
public record ShardClaim(String consumer, long subscription, long millis) {}
