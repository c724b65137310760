package io.sluice.node.edge.stream;

import io.sluice.node.model.Limits;
import io.sluice.node.model.stream.ShardPlacement;
import java.math.BigInteger;
import java.util.Optional;

/**
 * What was recently put into a shard.
 *
 * @param split the hash key that halves the load best; empty if no split helps
 */
record ShardLoad(
        ShardPlacement shard,
        double recordsPerSecond,
        double bytesPerSecond,
        String hottestKey,
        double hottestShare,
        Optional<BigInteger> split) {
    private static final double HIGH = 0.8;
    private static final double LOW = 0.2;

    /** The share of what Kinesis allows a shard. */
    double utilization() {
        return Math.max(
                recordsPerSecond / Limits.SHARD_RECORDS_PER_SECOND, bytesPerSecond / Limits.SHARD_BYTES_PER_SECOND);
    }

    boolean isHigh() {
        return utilization() > HIGH;
    }

    boolean isLow() {
        return utilization() < LOW;
    }
}
