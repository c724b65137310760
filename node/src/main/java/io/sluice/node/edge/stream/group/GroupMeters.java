package io.sluice.node.edge.stream.group;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.AtomicInteger;

/** The meters of consumer groups and pipes on this node. */
public record GroupMeters(
        AtomicInteger members, Counter fenced, Counter deadLetters, Counter piped, Counter pipeFailures) {
    public static GroupMeters of(MeterRegistry registry) {
        AtomicInteger members = new AtomicInteger();
        Gauge.builder("sluice.stream.group.members", members, AtomicInteger::get)
                .description("members of consumer groups and pipes that this node serves")
                .register(registry);
        return new GroupMeters(
                members,
                Counter.builder("sluice.stream.group.fenced")
                        .description("checkpoints refused because their lease had ended")
                        .register(registry),
                Counter.builder("sluice.stream.group.dead.letters")
                        .description("records sent to dead-letter queues")
                        .register(registry),
                Counter.builder("sluice.stream.pipe.records")
                        .description("records that pipes brought to queues")
                        .register(registry),
                Counter.builder("sluice.stream.pipe.failures")
                        .description("deliveries of pipes that failed and are repeated")
                        .register(registry));
    }
}
