package io.sluice.node.model.stream;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;

/** Records for one shard. */
public record ShardBatch(
        int shard, int count, @Proto(readBy = "slice") Bytes records) {}
