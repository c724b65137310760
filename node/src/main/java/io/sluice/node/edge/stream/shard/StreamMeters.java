package io.sluice.node.edge.stream.shard;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** What the callers of this node do with streams. */
public record StreamMeters(
        Counter readRecords, Timer readLag, Counter throttled, AtomicInteger subscriptions, AtomicLong bufferedBytes) {
    public static StreamMeters of(MeterRegistry registry) {
        AtomicInteger subscriptions = new AtomicInteger();
        Gauge.builder("sluice.stream.subscriptions", subscriptions, AtomicInteger::get)
                .description("open calls of SubscribeToShard")
                .register(registry);
        AtomicLong bufferedBytes = new AtomicLong();
        Gauge.builder("sluice.stream.read.buffered.bytes", bufferedBytes, AtomicLong::get)
                .description("records that are read and that their readers have not yet taken")
                .register(registry);
        return new StreamMeters(
                Counter.builder("sluice.stream.read.records")
                        .description("records sent to readers")
                        .register(registry),
                Timer.builder("sluice.stream.read.lag")
                        .description("age of the last record of each response")
                        .register(registry),
                Counter.builder("sluice.stream.throttled")
                        .description("records and reads refused by the rate limits of shards")
                        .register(registry),
                subscriptions,
                bufferedBytes);
    }
}
