package io.sluice.node.leader.queue;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.ScheduleCommand.Following;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.TimedDuty;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.ScheduleEntry;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the schedules of one led tablet when they are due. It proposes a run together with the next due times of
 * recurring schedules. It keeps one time per resource, however many schedules there are. The state machine decides what
 * a run sends, so a superfluous run sends nothing. A run names the schedules that are permitted, and none is proposed
 * for the others.
 */
final class ScheduleRunner implements TimedDuty.Step {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleRunner.class);

    /** Scheduled messages are at most this late. */
    private static final long TICK_MILLIS = 50;

    private final LeaderContext context;
    private final CompletableFuture<QueuePermissions> permissions;
    private final Map<ResourceId, RefusedSchedules> refusals = new ConcurrentHashMap<>();

    private ScheduleRunner(LeaderContext context, CompletableFuture<QueuePermissions> permissions) {
        this.context = context;
        this.permissions = permissions;
    }

    static Duty duty(LeaderContext context, CompletableFuture<QueuePermissions> permissions) {
        return new TimedDuty(context, TICK_MILLIS, new ScheduleRunner(context, permissions));
    }

    @Override
    public void dueTime(Effect effect, BiConsumer<ResourceId, Long> due) {
        if (effect instanceof Effect.Scheduled next) {
            due.accept(next.resource(), next.nextMillis());
            if (next.nextMillis() == Long.MAX_VALUE) {
                refusals.remove(next.resource());
            }
        }
    }

    @Override
    public CompletableFuture<Boolean> run(ResourceId resource) {
        return permissions.thenComposeAsync(ready -> judgeDue(resource, ready), context.executor());
    }

    private CompletableFuture<Boolean> judgeDue(ResourceId queue, QueuePermissions ready) {
        long asOfMillis = context.logMillis();
        RefusedSchedules refused = Optional.ofNullable(refusals.remove(queue))
                .filter(known -> !known.isOutdated(asOfMillis))
                .orElseGet(RefusedSchedules::new);
        QueueReply.Schedules due =
                readDue(queue, refused).orElseThrow(() -> ProposeFailure.unknown(context.tablet() + " cannot be read"));
        List<Optional<Creator>> creators = due.entries().stream()
                .filter(refused::permits)
                .map(ScheduleEntry::creator)
                .distinct()
                .toList();
        return Futures.map(creators, creator -> ready.maySend(context.tablet(), queue, creator))
                .thenComposeAsync(
                        verdicts -> {
                            IntStream.range(0, creators.size())
                                    .filter(i -> !verdicts.get(i))
                                    .forEach(i -> refused.refuse(creators.get(i)));
                            return runPermitted(queue, due, refused, asOfMillis);
                        },
                        context.executor());
    }

    private Optional<QueueReply.Schedules> readDue(ResourceId queue, RefusedSchedules refused) {
        try {
            return context.read(
                    new QueueQuery.DueSchedules(queue, refused.fromMillis(), refused.fromNumber()),
                    QueueReply.Schedules.class);
        } catch (RuntimeException e) {
            LOG.warn("cannot read the due schedules tablet={} resource={}", context.tablet(), queue, e);
            throw e;
        }
    }

    private CompletableFuture<Boolean> runPermitted(
            ResourceId queue, QueueReply.Schedules due, RefusedSchedules refused, long asOfMillis) {
        refused.pass(due, asOfMillis);
        List<ScheduleEntry> permitted =
                due.entries().stream().filter(refused::permits).toList();
        if (!refused.isEmpty()) {
            refusals.put(queue, refused);
            if (permitted.isEmpty()) {
                return CompletableFuture.completedFuture(due.more());
            }
        }
        List<Following> following = new ArrayList<>();
        permitted.stream()
                .filter(entry -> entry.recurrence().isPresent())
                .forEach(entry -> add(entry, asOfMillis, following));
        // Before this format no schedule has a creator, so one decision holds for all.
        Optional<ScheduleCommand.Permitted> only = Optional.of(new ScheduleCommand.Permitted(
                        refused.fromMillis(),
                        refused.fromNumber(),
                        permitted.stream().map(ScheduleEntry::number).toList()))
                .filter(any -> context.tablets().format(context.tablet()) >= Format.CREATORS);
        return context.propose(new ScheduleCommand.Run(queue, asOfMillis, following, only))
                .thenApply(reply -> reply instanceof QueueReply.Ran ran && ran.runs() > 0);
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
