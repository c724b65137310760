package io.sluice.node.leader;

import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * A duty that runs a step for each resource when log time reaches its due time, one step at a time per resource. The
 * state machine decides what a step does, so a superfluous one has no effect.
 */
public final class TimedDuty implements Duty {
    private final LeaderContext context;
    private final long tickMillis;
    private final Step step;
    private final Map<ResourceId, Long> dueMillis = new ConcurrentHashMap<>();
    private final Set<ResourceId> running = ConcurrentHashMap.newKeySet();

    /** The work itself. */
    public interface Step {
        /** Reports the due time that an effect sets, if any; {@link Long#MAX_VALUE} for never. */
        void dueTime(Effect effect, BiConsumer<ResourceId, Long> due);

        /** Completes with true if the next step may follow at once instead of at the next tick. */
        CompletableFuture<Boolean> run(ResourceId resource);
    }

    public TimedDuty(LeaderContext context, long tickMillis, Step step) {
        this.context = context;
        this.tickMillis = tickMillis;
        this.step = step;
    }

    @Override
    public void notice(Effect effect) {
        if (effect instanceof Effect.Gone gone) {
            dueMillis.remove(gone.resource());
        }
        step.dueTime(effect, (resource, millis) -> {
            if (millis == Long.MAX_VALUE) {
                dueMillis.remove(resource);
            } else {
                dueMillis.put(resource, millis);
            }
        });
    }

    @Override
    public void recover(Effect effect) {
        step.dueTime(effect, (resource, millis) -> {
            if (millis != Long.MAX_VALUE) {
                dueMillis.putIfAbsent(resource, millis);
            }
        });
    }

    @Override
    public long tickMillis() {
        return tickMillis;
    }

    @Override
    public void tick() {
        long nowMillis = context.logMillis();
        dueMillis.keySet().forEach(resource -> runIfDue(resource, nowMillis));
    }

    private void runIfDue(ResourceId resource, long nowMillis) {
        if (dueMillis.getOrDefault(resource, Long.MAX_VALUE) <= nowMillis && running.add(resource)) {
            var unused = step.run(resource).whenComplete((again, failure) -> {
                running.remove(resource);
                if (failure == null && again) {
                    runIfDue(resource, context.logMillis());
                }
            });
        }
    }

    @Override
    public void end() {
        dueMillis.clear();
    }

    @Override
    public boolean isIdle() {
        return dueMillis.isEmpty();
    }
}
