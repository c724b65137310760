package io.sluice.node.leader.topic;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Function;

/** Counts what became of each message for each subscription. */
public record DeliveryMeters(
        Counter delivered,
        Counter filtered,
        Counter deadLettered,
        Counter failed,
        Counter dropped,
        Counter retried,
        Counter captured) {
    public static DeliveryMeters of(MeterRegistry registry) {
        Function<String, Counter> counter = outcome -> Counter.builder("sluice.topic.deliveries")
                .description("messages for subscriptions, by outcome")
                .tag("outcome", outcome)
                .register(registry);
        return new DeliveryMeters(
                counter.apply("delivered"),
                counter.apply("filtered"),
                counter.apply("dead_lettered"),
                counter.apply("failed"),
                counter.apply("dropped"),
                counter.apply("retried"),
                counter.apply("captured"));
    }

    void count(Sender.Sent sent) {
        Counter counter = switch (sent.attempt().outcome()) {
            case DELIVERED -> delivered;
            case CAPTURED -> captured;
            case RETRYING -> retried;
            case FAILED -> sent.deadLettered() ? deadLettered : failed;
        };
        counter.increment();
    }
}
