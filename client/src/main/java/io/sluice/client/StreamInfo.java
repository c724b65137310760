package io.sluice.client;

import java.time.Duration;
import java.time.Instant;

/** The settings of a stream; its status is ACTIVE or UPDATING. The local retention is zero unless it is tiered. */
public record StreamInfo(
        String name,
        String arn,
        String status,
        int shards,
        Duration retention,
        Instant created,
        boolean onDemand,
        int recordKibMax,
        boolean rateLimits,
        boolean permanentIterators,
        Duration localRetention) {
    /** The retention period of a stream that keeps its records for ever. */
    public static final Duration UNLIMITED = Duration.ofHours(Integer.MAX_VALUE);
}
