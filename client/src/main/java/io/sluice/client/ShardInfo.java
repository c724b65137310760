package io.sluice.client;

import io.sluice.api.v1.Shard;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;

/**
 * A shard and the hash keys that go to it, both bounds included.
 *
 * @param parents the shards that it was split or merged from
 * @param open false once it has children
 */
public record ShardInfo(
        String id, BigInteger firstHashKey, BigInteger lastHashKey, List<String> parents, boolean open) {
    public ShardInfo {
        parents = List.copyOf(parents);
    }

    /** Where a split gives two children of equal width. */
    public BigInteger middle() {
        return firstHashKey.add(lastHashKey).add(BigInteger.ONE).shiftRight(1);
    }

    static ShardInfo of(Shard shard) {
        return new ShardInfo(
                shard.getShardId(),
                new BigInteger(shard.getHashKeyRange().getStartingHashKey()),
                new BigInteger(shard.getHashKeyRange().getEndingHashKey()),
                Stream.of(shard.getParentShardId(), shard.getAdjacentParentShardId())
                        .filter(id -> !id.isEmpty())
                        .toList(),
                shard.getSequenceNumberRange().getEndingSequenceNumber().isEmpty());
    }
}
