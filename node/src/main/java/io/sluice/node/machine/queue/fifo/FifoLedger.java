package io.sluice.node.machine.queue.fifo;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.QueueLevel;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.GroupPolicy;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.FifoStateRow;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.GroupReview;
import java.util.Optional;

/**
 * Counters of one FIFO queue during one command, beside the {@link QueueLedger} that every queue has. There, {@code
 * returned} counts all visible messages, including those behind a blocked group, and the cursor stays at the end,
 * because groups determine the order.
 */
public final class FifoLedger {
    private final QueueLedger base;
    long nextGroup;
    long nextReady;
    long readyFloor;
    long offered;
    long firstDelayed;
    long ripeSentMillis;
    long oldestFloor;
    long nextMemory;
    long memoryFloor;
    long memoryMillis;
    long memoryReused;
    GroupPolicy policy;
    long parked;
    Optional<GroupReview> review;

    private FifoLedger(QueueLedger base, FifoStateRow row) {
        this.base = base;
        nextGroup = row.nextGroup();
        nextReady = row.nextReady();
        readyFloor = row.readyFloor();
        offered = row.offered();
        firstDelayed = row.ripe();
        ripeSentMillis = row.ripeSentMillis();
        oldestFloor = row.oldestFloor();
        nextMemory = row.nextMemory();
        memoryFloor = row.memoryFloor();
        memoryMillis = row.memoryMillis();
        memoryReused = row.memoryReused();
        policy = row.policy();
        parked = row.parked();
        review = row.review();
    }

    public static FifoLedger of(View view, QueueLedger base) {
        return new FifoLedger(
                base,
                view.get(FifoTables.STATES, new Keys.OfResource(base.queue())).orElse(FifoStateRow.EMPTY));
    }

    public QueueLedger base() {
        return base;
    }

    /** Messages that ready groups offer now. */
    public long offered() {
        return offered;
    }

    /** Sequence below which the queue has no message. */
    public long oldestFloor() {
        return oldestFloor;
    }

    ResourceId queue() {
        return base.queue();
    }

    /** Messages in any state. */
    long messages() {
        return base.returned() + base.leased() + base.delayed();
    }

    /** Log time at which the first delayed message becomes visible; {@link Long#MAX_VALUE} when none is delayed. */
    long ripeMillis() {
        return ripeSentMillis == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : ripeSentMillis + base.settings().delayMillis();
    }

    /** Stores the counters and reports what the queue can deliver. */
    void close(ApplyContext context) {
        base.store(context.tx());
        context.tx()
                .put(
                        FifoTables.STATES,
                        new Keys.OfResource(base.queue()),
                        new FifoStateRow(
                                nextGroup,
                                nextReady,
                                readyFloor,
                                offered,
                                firstDelayed,
                                ripeSentMillis,
                                oldestFloor,
                                nextMemory,
                                memoryFloor,
                                memoryMillis,
                                memoryReused,
                                policy,
                                parked,
                                review));
        context.level(level(context.nowMillis()));
    }

    /** Whether any group is parked or at one of its limits. */
    boolean hasShut() {
        return parked > 0 || base.throttled() > 0;
    }

    /**
     * What the queue can deliver. At its in-flight limit it delivers nothing and returns no error (AWS does the same).
     */
    Effect.Level level(long nowMillis) {
        long room = Math.max(0, base.settings().inFlightMax() - base.withConsumers());
        long forgetMillis = memoryMillis == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : base.downtimes().after(memoryMillis, Limits.FIFO_MEMORY_MILLIS + Limits.FIFO_FORGET_LATE_MILLIS);
        long visibleMillis = Math.min(Math.min(base.dueFloorMillis(), ripeMillis()), base.openMillis());
        Effect.Level level = new Effect.Level(
                base.queue(),
                Math.min(offered, room),
                false,
                Math.min(visibleMillis, Math.min(base.expiryMillis(), forgetMillis)),
                base.settings().waitMillis(),
                ThrottleReason.ofQueue(offered, hasShut(), room));
        return base.delivery().hasNoQueueLimits() ? level : QueueLevel.held(base, level, offered, nowMillis);
    }

    /** What a queue of either kind can deliver. */
    public static Effect.Level levelOf(View view, QueueLedger ledger, long nowMillis) {
        return ledger.settings().isFifo() ? of(view, ledger).level(nowMillis) : QueueLevel.of(ledger, nowMillis);
    }
}
