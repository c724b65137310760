package io.sluice.node.edge.stream;

import io.sluice.node.command.ShardPlacement;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.model.TabletId;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

/** The shards of a stream by index and by hash key. */
final class ShardMap {
    private final LocatedResource stream;
    private final List<ShardPlacement> shards;
    private final BigInteger[] firstHashKeys;

    ShardMap(LocatedResource stream, List<ShardPlacement> shards) {
        this.stream = stream;
        this.shards = shards;
        this.firstHashKeys = shards.stream()
                .map(shard -> new BigInteger(shard.firstHashKey()))
                .toArray(BigInteger[]::new);
    }

    LocatedResource stream() {
        return stream;
    }

    List<ShardPlacement> shards() {
        return shards;
    }

    int shardOf(BigInteger hashKey) {
        int found = Arrays.binarySearch(firstHashKeys, hashKey);
        return found >= 0 ? found : -found - 2;
    }

    TabletId tabletOf(int shard) {
        if (shard >= shards.size()) {
            throw StreamErrors.missingShard(stream.name(), shard);
        }
        return shards.get(shard).tablet();
    }
}
