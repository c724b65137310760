package io.sluice.node.leader;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * A duty that runs a step for each resource when log time reaches its due time, one step at a time per resource. The
 * state machine decides what a step does, so a superfluous one has no effect.
 *
 * <p>After an outage every resource is due at once. So only {@link #RUNNING_MAX} steps run at a time, which leaves room
 * in the log for callers, and the resources take turns. Steps start in batches, each in a new order, because the first
 * commands of an entry get most of its budget. The next batch starts when one has completed, or at the next tick.
 */
public final class TimedDuty implements Duty {
    static final int RUNNING_MAX = 100;

    private final LeaderContext context;
    private final long tickMillis;
    private final Step step;
    private final Map<ResourceId, Long> dueMillis = new ConcurrentHashMap<>();

    /** Due resources in the order of their turns. Guarded by this, like the fields below. */
    private final Set<ResourceId> waiting = new LinkedHashSet<>();

    /** Resources whose step has not completed; none of them is waiting. */
    private final Set<ResourceId> running = new HashSet<>();

    private final Random order = new Random(0);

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
        for (List<ResourceId> batch = takeBatch(); !batch.isEmpty(); batch = takeBatch()) {
            var unused = Futures.each(batch, this::run).thenRun(this::startSteps);
        }
    }

    /** The next resources that are still due. Empty if there are none or there is no room, and then starting ends. */
    private synchronized List<ResourceId> takeBatch() {
        List<ResourceId> batch = new ArrayList<>();
        for (Iterator<ResourceId> turns = waiting.iterator(); turns.hasNext() && running.size() < RUNNING_MAX; ) {
            ResourceId resource = turns.next();
            turns.remove();
            if (dueMillis.getOrDefault(resource, Long.MAX_VALUE) <= context.logMillis()) {
                running.add(resource);
                batch.add(resource);
            }
        }
        Collections.shuffle(batch, order);
        starting = !batch.isEmpty();
        return batch;
    }

    private CompletableFuture<Boolean> run(ResourceId resource) {
        // Composed, so that a step that throws frees its place too.
        return CompletableFuture.completedFuture(resource)
                .thenCompose(step::run)
                .whenComplete((again, failure) -> finish(resource, failure == null && again));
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
