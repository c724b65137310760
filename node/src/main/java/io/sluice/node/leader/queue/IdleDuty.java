package io.sluice.node.leader.queue;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Format;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.Pipe;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the queues of a tablet that have an ExpiresAfter, logs their idle time, and deletes them when it is over
 * (ADR 0043). It must see each call before the {@link PollDuty} does.
 */
final class IdleDuty implements Duty {
    private static final Logger LOG = LoggerFactory.getLogger(IdleDuty.class);
    private static final long TICK_MILLIS = 1_000;
    /** A later tick follows a pause of this node or a jump of the clock, in which no consumer could call. */
    private static final long COUNTED_MILLIS_MAX = 2 * TICK_MILLIS;
    /** Commands in flight. The others wait for a later tick, and lose no time. */
    private static final int PROPOSED_MAX = 1_000;

    private final LeaderContext context;
    private final PollDuty polls;
    private final Runnable countExpiry;
    private final Map<ResourceId, IdleWatch> watches = new ConcurrentHashMap<>();
    private final HeldUses held;
    private final Set<ResourceId> proposed = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean ticking = new AtomicBoolean();
    private volatile long tickedMillis;
    private volatile boolean recovered;

    IdleDuty(LeaderContext context, PollDuty polls, Runnable countExpiry) {
        this.context = context;
        this.polls = polls;
        this.countExpiry = countExpiry;
        this.held = new HeldUses(context.timer());
    }

    @Override
    public void notice(Effect effect) {
        if (effect instanceof Effect.Idle idle && idle.periodMillis() > 0) {
            watches.computeIfAbsent(idle.resource(), _ -> new IdleWatch(idle)).update(idle);
        } else if (effect instanceof Effect.Idle idle) {
            watches.remove(idle.resource());
        } else if (effect instanceof Effect.Gone gone) {
            watches.remove(gone.resource());
            held.end(gone.resource());
        }
    }

    @Override
    public void recover(Effect effect) {
        if (effect instanceof Effect.Idle idle) {
            watches.putIfAbsent(idle.resource(), new IdleWatch(idle));
        }
    }

    @Override
    public void recovered() {
        recovered = true;
    }

    @Override
    public Optional<CompletableFuture<Reply>> serve(ForwardedCommand call) {
        return switch (call.command()) {
            case QueueCommand.Use use -> Optional.of(hold(use, call));
            case QueueCommand.Receive receive ->
                afterUse(receive.queue(), () -> polls.serve(call).orElseThrow());
            case QueueCommand.Delete delete -> noteUse(delete.queue());
            case QueueCommand.DeleteAndSend delete -> noteUse(delete.queue());
            case QueueCommand.ChangeVisibility change -> noteUse(change.queue());
            default -> Optional.empty();
        };
    }

    /** Leaves the call to others. The next tick logs the use if that is needed. */
    private Optional<CompletableFuture<Reply>> noteUse(ResourceId queue) {
        Optional.ofNullable(watches.get(queue)).ifPresent(IdleWatch::use);
        return Optional.empty();
    }

    /** Empty if the call need not wait. Otherwise the log decides whether this use or the expiry comes first. */
    private Optional<CompletableFuture<Reply>> afterUse(ResourceId queue, Supplier<CompletableFuture<Reply>> serve) {
        if (!mustLogUse(queue)) {
            return Optional.empty();
        }
        return Optional.of(context.propose(new QueueCommand.Use(queue))
                .thenCompose(used ->
                        used instanceof Reply.Rejected ? CompletableFuture.completedFuture(used) : serve.get()));
    }

    private boolean mustLogUse(ResourceId queue) {
        boolean knowsAll = recovered;
        IdleWatch watch = watches.get(queue);
        if (watch != null) {
            return watch.use();
        }
        return !knowsAll
                && isUnderstood()
                && describe(queue).filter(found -> periodSeconds(found) > 0).isPresent();
    }

    /** The rules tell why a queue is not here. */
    private CompletableFuture<Reply> hold(QueueCommand.Use use, ForwardedCommand call) {
        boolean here = context.read(new QueueQuery.Peek(use.queue()), QueueReply.Readiness.class)
                .filter(QueueReply.Readiness::exists)
                .isPresent();
        Supplier<CompletableFuture<Reply>> hold =
                () -> held.hold(use.queue(), call.waitMillis().orElse(0));
        return here ? afterUse(use.queue(), hold).orElseGet(hold) : context.propose(use);
    }

    @Override
    public long tickMillis() {
        return TICK_MILLIS;
    }

    @Override
    public boolean isIdle() {
        return watches.isEmpty();
    }

    @Override
    public void tick() {
        if (!watches.isEmpty() && isUnderstood() && ticking.compareAndSet(false, true)) {
            context.executor().execute(() -> {
                try {
                    tickAll();
                } finally {
                    ticking.set(false);
                }
            });
        }
    }

    private void tickAll() {
        long nowMillis = context.logMillis();
        long elapsedMillis = Math.clamp(nowMillis - tickedMillis, 0, COUNTED_MILLIS_MAX);
        tickedMillis = nowMillis;
        watches.forEach((queue, watch) -> {
            if (polls.isWaitedAt(queue) || held.isWaitedAt(queue)) {
                watch.use();
            }
            if (watch.tick(elapsedMillis) && proposed.size() < PROPOSED_MAX && !proposed.contains(queue)) {
                look(queue, watch);
            }
        });
    }

    /** A queue without a description is being handed over or is gone, and the rules refuse what is proposed for it. */
    private void look(ResourceId queue, IdleWatch watch) {
        Optional<QueueReply.QueueDescribed> described = describe(queue);
        boolean kept =
                described.filter(found -> found.inFlight() > found.waiting()).isPresent() || hasPipe(queue);
        watch.decide(kept).ifPresent(command -> {
            proposed.add(queue);
            var unused = context.propose(command).whenComplete((reply, thrown) -> {
                proposed.remove(queue);
                if (command instanceof QueueCommand.Expire && reply instanceof Reply.Done) {
                    countExpiry.run();
                    described.ifPresent(found -> logExpiry(queue, found));
                } else if (reply instanceof Reply.Rejected rejected
                        && rejected.code() == RejectionCode.RESOURCE_MISSING) {
                    watches.remove(queue, watch);
                }
            });
        });
    }

    /** A pipe keeps its queue even while it does not poll: it is paused, its target is down, or it changes nodes. */
    private boolean hasPipe(ResourceId queue) {
        return context.tablets()
                .queryStale(
                        TabletId.CATALOG, new ConsumerQuery.ListPipes(Optional.of(queue)), ConsumerReply.Pipes.class)
                .map(found -> found.pipes().stream().anyMatch(Pipe::takesMessages))
                .orElse(true);
    }

    private static void logExpiry(ResourceId queue, QueueReply.QueueDescribed found) {
        LOG.info(
                "deleted a queue that no consumer has used queue={} resource={} seconds={} messages={}",
                found.name(),
                queue,
                periodSeconds(found),
                found.visible() + found.delayed());
    }

    private static long periodSeconds(QueueReply.QueueDescribed queue) {
        return QueueAttribute.EXPIRES_AFTER.numberIn(queue.attributes());
    }

    private Optional<QueueReply.QueueDescribed> describe(ResourceId queue) {
        return context.read(new QueueQuery.DescribeQueue(queue), QueueReply.QueueDescribed.class);
    }

    /** A tablet gets the catalog's format a moment later. */
    private boolean isUnderstood() {
        return context.tablets().format(context.tablet()) >= Format.QUEUE_EXPIRY;
    }

    @Override
    public void end() {
        watches.clear();
        held.endAll();
    }
}
