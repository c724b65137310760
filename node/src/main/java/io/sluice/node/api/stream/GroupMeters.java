package io.sluice.node.api.stream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeRoute;
import java.util.concurrent.atomic.AtomicInteger;

/** The meters of consumer groups and pipes on this node. */
public record GroupMeters(
        MeterRegistry registry,
        AtomicInteger members,
        Counter fenced,
        Counter deadLetters,
        Counter piped,
        Counter pipeFailures) {
    public static GroupMeters of(MeterRegistry registry) {
        AtomicInteger members = new AtomicInteger();
        Gauge.builder("sluice.stream.group.members", members, AtomicInteger::get)
                .description("members of consumer groups and pipes that this node serves")
                .register(registry);
        return new GroupMeters(
                registry,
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

    public static Tags tagsOf(Pipe pipe) {
        return Tags.of(
                "account",
                pipe.account(),
                "kind",
                pipe.route() instanceof PipeRoute.FromQueue ? "queue" : "stream",
                "source",
                pipe.sourceName(),
                "pipe",
                pipe.name());
    }

    /** The pipe's worker removes it when the pipe is deleted. */
    public static Counter expiredRecords(Pipe pipe, MeterRegistry registry) {
        return Counter.builder("sluice.pipe.expired.records")
                .description("records that expired before a pipe delivered them")
                .tags(tagsOf(pipe))
                .register(registry);
    }
}
