package io.sluice.node.leader;

import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Proposes clean-up where it is due, such as expired leases or messages past their retention. */
final class Sweeps implements TimedDuty.Step {
    /** Counters and retention are at most this late while nobody uses a resource. */
    private static final long TICK_MILLIS = 500;

    private final LeaderContext context;

    private Sweeps(LeaderContext context) {
        this.context = context;
    }

    static Duty duty(LeaderContext context) {
        return new TimedDuty(context, TICK_MILLIS, new Sweeps(context));
    }

    @Override
    public void dueTime(Effect effect, BiConsumer<ResourceId, Long> due) {
        if (effect instanceof Effect.Level level) {
            due.accept(level.resource(), level.dueMillis());
        } else if (effect instanceof Effect.Due sweep) {
            due.accept(sweep.resource(), sweep.millis());
        }
    }

    @Override
    public CompletableFuture<Boolean> run(ResourceId resource) {
        return context.propose(new TabletCommand.Sweep(resource)).thenApply(Reply.Done.class::isInstance);
    }
}
