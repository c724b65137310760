package io.sluice.node.leader;

import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A duty that runs a step for each resource when log time reaches its due time, one step at a time per resource. The
 * state machine decides what a step does, so a superfluous one has no effect.
 *
 * <p>After an outage every resource is due at once. So only {@link #RUNNING_MAX} steps run at a time, which leaves room
 * in the log for callers, and the resources take turns.
 */
public final class TimedDuty implements Duty {
    static final int RUNNING_MAX = 100;

    private final LeaderContext context;
    private final long tickMillis;
    private final Step step;
    private final Map<ResourceId, Long> dueMillis = new ConcurrentHashMap<>();

    /** Due resources in the order of their turns. Guarded by this, like the two fields below. */
    private final Set<ResourceId> waiting = new LinkedHashSet<>();

    /** Resources whose step has not completed; none of them is waiting. */
    private final Set<ResourceId> running = new HashSet<>();

    /** Whether a thread is starting steps. Others leave that to it, so steps that complete at once do not recurse. */
    private boolean starting;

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
        dueMillis.forEach((resource, millis) -> {
            if (millis <= nowMillis) {
                enqueue(resource);
            }
        });
        startSteps();
    }

    private synchronized void enqueue(ResourceId resource) {
        if (!running.contains(resource)) {
            waiting.add(resource);
        }
    }

    private void startSteps() {
        synchronized (this) {
            if (starting) {
                return;
            }
            starting = true;
        }
        for (ResourceId next = takeTurn(); next != null; next = takeTurn()) {
            start(next);
        }
    }

    /** The next resource that is still due; null if there is none or no room for its step, and then starting ends. */
    private synchronized @Nullable ResourceId takeTurn() {
        for (Iterator<ResourceId> turns = waiting.iterator(); turns.hasNext() && running.size() < RUNNING_MAX; ) {
            ResourceId resource = turns.next();
            turns.remove();
            if (dueMillis.getOrDefault(resource, Long.MAX_VALUE) <= context.logMillis()) {
                running.add(resource);
                return resource;
            }
        }
        starting = false;
        return null;
    }

    private void start(ResourceId resource) {
        // Composed, so that a step that throws frees its place too.
        var unused = CompletableFuture.completedFuture(resource)
                .thenCompose(step::run)
                .whenComplete((again, failure) -> {
                    finish(resource, failure == null && again);
                    if (failure == null) {
                        startSteps();
                    }
                });
    }

    private synchronized void finish(ResourceId resource, boolean again) {
        running.remove(resource);
        if (again) {
            waiting.add(resource);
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
