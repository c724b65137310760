package io.sluice.node.leader;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.machine.Effect;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the outputs whose target was deleted before they arrived. Only the leader of their source does. */
public final class DroppedOutputs implements KindDuties, Duty {
    private static final Logger LOG = LoggerFactory.getLogger(DroppedOutputs.class);

    private final Counter dropped;

    public DroppedOutputs(MeterRegistry registry) {
        dropped = Counter.builder("sluice.outputs.dropped")
                .description("outputs of deleted messages whose queue or topic was deleted before they arrived")
                .register(registry);
    }

    @Override
    public List<Duty> create(LeaderContext context, OutboxDispatcher outbox) {
        return List.of(this);
    }

    @Override
    public void notice(Effect effect) {
        if (effect instanceof Effect.OutputsDropped outputs) {
            dropped.increment(outputs.count());
            LOG.warn("outputs ended with their deleted target: target={} count={}", outputs.target(), outputs.count());
        }
    }

    @Override
    public boolean isIdle() {
        return true;
    }

    @Override
    public void end() {
        // It holds nothing of a term.
    }
}
