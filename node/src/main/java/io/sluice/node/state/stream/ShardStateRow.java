package io.sluice.node.state.stream;

import java.util.List;

/**
 * The rate limit and the subscriptions of a shard.
 *
 * @param busyMicros log time until which earlier puts use up the rate limit
 */
public record ShardStateRow(long busyMicros, List<ShardClaim> claims) {
    public ShardStateRow {
        claims = List.copyOf(claims);
    }

    public static final ShardStateRow EMPTY = new ShardStateRow(0, List.of());

    public ShardStateRow withBusyMicros(long changed) {
        return new ShardStateRow(changed, claims);
    }

    public ShardStateRow withClaims(List<ShardClaim> changed) {
        return new ShardStateRow(busyMicros, changed);
    }
}
