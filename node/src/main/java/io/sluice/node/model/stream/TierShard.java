package io.sluice.node.model.stream;

import io.sluice.node.model.ResourceId;

/**
 * What tiering has to do for a shard. A time is the greatest long if there is no such record.
 *
 * @param waitingFrom the first record that is not uploaded
 * @param waitingBytes estimated size of the records from there
 * @param waitingMillis when that record arrived
 * @param trimmableMillis when the oldest record arrived that is both local and uploaded
 * @param expired whether its oldest block has expired
 */
public record TierShard(
        ResourceId stream,
        int shard,
        long waitingFrom,
        long waitingBytes,
        long waitingMillis,
        long trimmableMillis,
        long tieredBytes,
        boolean expired) {}
