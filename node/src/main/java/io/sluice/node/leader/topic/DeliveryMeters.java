package io.sluice.node.leader.topic;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Function;

/** Counts what became of each message for each subscription. */
public record DeliveryMeters(Counter delivered, Counter filtered, Counter deadLettered, Counter dropped) {
    public static DeliveryMeters of(MeterRegistry registry) {
        Function<String, Counter> counter = outcome -> Counter.builder("sluice.topic.deliveries")
                .description("messages for subscriptions by outcome: delivered, filtered, dead_lettered, dropped")
                .tag("outcome", outcome)
                .register(registry);
        return new DeliveryMeters(
                counter.apply("delivered"),
                counter.apply("filtered"),
                counter.apply("dead_lettered"),
                counter.apply("dropped"));
    }
}
