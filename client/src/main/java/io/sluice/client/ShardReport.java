package io.sluice.client;

import java.math.BigInteger;
import java.util.Optional;

/**
 * The recent load of a shard, estimated from a sample of its records.
 *
 * @param hot near the limits of a Kinesis shard, or twice as loaded as the others
 * @param splitAt the hash key that halves the load best; empty if no split helps
 */
public record ShardReport(
        String shardId,
        double recordsPerSecond,
        double bytesPerSecond,
        boolean hot,
        String hottestKey,
        double hottestKeyShare,
        Optional<BigInteger> splitAt) {}
