package io.sluice.node.model.stream;

import java.util.List;

/** A shard of a permanent stream that was closed long ago. It is no longer in the shard map, and is read on demand. */
public record ArchivedShard(ShardPlacement shard, List<ShardPlacement> children) {
    public ArchivedShard {
        children = List.copyOf(children);
    }
}
