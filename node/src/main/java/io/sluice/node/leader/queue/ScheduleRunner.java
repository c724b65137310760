package io.sluice.node.leader.queue;

import io.sluice.node.command.Command;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.ScheduleCommand.Following;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.TimedDuty;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.ScheduleEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the schedules of one led tablet when they are due. It proposes a run together with the next due times of
 * recurring schedules. It keeps one time per resource, however many schedules there are. The state machine decides what
 * a run sends, so a superfluous run sends nothing.
 */
final class ScheduleRunner implements TimedDuty.Step {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleRunner.class);

    /** Scheduled messages are at most this late. */
    private static final long TICK_MILLIS = 50;

    private final LeaderContext context;

    private ScheduleRunner(LeaderContext context) {
        this.context = context;
    }

    static Duty duty(LeaderContext context) {
        return new TimedDuty(context, TICK_MILLIS, new ScheduleRunner(context));
    }

    @Override
    public void dueTime(Effect effect, BiConsumer<ResourceId, Long> due) {
        if (effect instanceof Effect.Scheduled next) {
            due.accept(next.resource(), next.nextMillis());
        }
    }

    @Override
    public CompletableFuture<Boolean> run(ResourceId resource) {
        return CompletableFuture.supplyAsync(() -> command(resource), context.executor())
                .whenComplete((command, failure) -> {
                    if (failure != null) {
                        LOG.warn(
                                "cannot read the due schedules tablet={} resource={}",
                                context.tablet(),
                                resource,
                                failure);
                    }
                })
                .thenCompose(context::propose)
                .thenApply(reply -> reply instanceof QueueReply.Ran ran && ran.runs() > 0);
    }

    private Command command(ResourceId resource) {
        long asOfMillis = context.logMillis();
        return new ScheduleCommand.Run(resource, asOfMillis, following(resource, asOfMillis));
    }

    private List<Following> following(ResourceId resource, long asOfMillis) {
        List<Following> following = new ArrayList<>();
        context.read(new QueueQuery.DueSchedules(resource), QueueReply.Schedules.class)
                .ifPresent(due -> due.entries().forEach(entry -> add(entry, asOfMillis, following)));
        return following;
    }

    /**
     * Adds the next due time of a schedule. If this JDK lacks the time zone of the rule, the schedule waits for a
     * leader that has it.
     */
    private void add(ScheduleEntry entry, long asOfMillis, List<Following> following) {
        try {
            following.add(new Following(
                    entry.number(),
                    entry.dueMillis(),
                    Recurrences.following(entry.recurrence().orElseThrow(), entry.dueMillis(), asOfMillis)));
        } catch (IllegalArgumentException e) {
            LOG.warn(
                    "cannot compute the next run of a schedule tablet={} schedule={}", context.tablet(), entry.id(), e);
        }
    }
}
