package io.sluice.node.leader;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import io.sluice.node.raft.api.PiggybackedReceive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A tablet and its duties during one term in which this node leads it. */
final class LedTablet {
    private final LeaderContext context;
    private final List<Duty> duties = new ArrayList<>();

    /** Resources that were deleted while the rows were read; empty once the duties have recovered. */
    private final Set<ResourceId> deletedEarly = ConcurrentHashMap.newKeySet();

    private final Set<Duty> ticking = ConcurrentHashMap.newKeySet();

    private volatile boolean recovered;
    private volatile boolean ended;

    LedTablet(LeaderContext context, List<KindDuties> kinds) {
        this.context = context;
        OutboxDispatcher outbox = new OutboxDispatcher(context);
        kinds.forEach(kind -> duties.addAll(kind.create(context, outbox)));
        duties.add(outbox);
        duties.add(Sweeps.duty(context));
    }

    long term() {
        return context.term();
    }

    /** Reads all unfinished work from the rows, because the effects that former leaders got are lost. */
    void begin() {
        duties.forEach(this::tickLater);
        for (Effect hint : context.tablets().hints(context.tablet())) {
            duties.forEach(duty -> duty.recover(hint));
        }
        recovered = true;
        duties.forEach(Duty::recovered);
        duties.forEach(this::tickLater);
        deletedEarly.forEach(resource -> notice(new Effect.Gone(resource)));
        deletedEarly.clear();
    }

    /** Ticks fall on multiples of their period, so that those of all duties and tablets share one wake-up. */
    private void tickLater(Duty duty) {
        if (!duty.isIdle() && !ticking.contains(duty) && ticking.add(duty)) {
            long periodNanos = TimeUnit.MILLISECONDS.toNanos(duty.tickMillis());
            long delayNanos = periodNanos - Math.floorMod(System.nanoTime(), periodNanos);
            context.timer().newTimeout(timeout -> tick(duty), delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void tick(Duty duty) {
        if (!ended) {
            ticking.remove(duty);
            tickLater(duty);
            duty.tick();
        }
    }

    CompletableFuture<Reply> execute(ForwardedCommand call) {
        for (Duty duty : duties) {
            Optional<CompletableFuture<Reply>> served = duty.serve(call);
            if (served.isPresent()) {
                return served.get();
            }
        }
        return context.propose(call);
    }

    List<PiggybackedReceive> piggybackedReceives(List<Entry.Item> entry) {
        List<PiggybackedReceive> joining = new ArrayList<>();
        duties.forEach(duty -> joining.addAll(duty.piggybackedReceives(entry)));
        return joining;
    }

    void notice(Effect effect) {
        if (!recovered && effect instanceof Effect.Gone gone) {
            deletedEarly.add(gone.resource());
        } else if (!recovered && effect instanceof Effect.Level level) {
            deletedEarly.remove(level.resource()); // a relocation has brought it back
        }
        for (Duty duty : duties) {
            duty.notice(effect);
            tickLater(duty);
        }
    }

    <D extends Duty> Optional<D> duty(Class<D> type) {
        return duties.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    void end() {
        ended = true;
        duties.forEach(Duty::end);
    }
}
