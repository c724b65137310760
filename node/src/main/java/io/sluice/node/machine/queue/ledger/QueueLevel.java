package io.sluice.node.machine.queue.ledger;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.queue.ThrottleReason;

/** Tells a queue's leader and its long polls what the queue can deliver, and when more will follow. */
public final class QueueLevel {
    private QueueLevel() {}

    /** Ends a command on a standard queue. */
    public static void storeAndReport(QueueLedger ledger, ApplyContext context) {
        ledger.store(context.tx());
        context.level(of(ledger, context.nowMillis()));
    }

    /** What a standard queue can deliver. */
    public static Effect.Level of(QueueLedger ledger, long nowMillis) {
        long room = Math.max(0, ledger.settings().inFlightMax() - ledger.leased());
        Effect.Level level = new Effect.Level(
                ledger.queue(),
                Math.min(ledger.available(), room),
                ledger.available() > 0 && room == 0,
                Math.min(Math.min(ledger.dueFloorMillis(), ledger.expiryMillis()), ledger.openMillis()),
                ledger.settings().waitMillis(),
                ThrottleReason.ofQueue(ledger.available(), ledger.throttled() > 0, room));
        return ledger.delivery().hasNoQueueLimits() ? level : held(ledger, level, ledger.available(), nowMillis);
    }

    /** Reduces a level to what the queue's owner allows; more follows when the rate allows it. */
    public static Effect.Level held(QueueLedger ledger, Effect.Level level, long all, long nowMillis) {
        DeliveryQuota quota = ledger.allowance(nowMillis);
        if (quota.messages() >= all) {
            return level;
        }
        boolean later = quota.messages() == 0 && quota.reason() == ThrottleReason.RATE;
        long nextMillis = later ? DeliveryQuota.nextMillis(ledger.delivery()) : Long.MAX_VALUE;
        return new Effect.Level(
                ledger.queue(),
                Math.min(level.visible(), quota.messages()),
                level.limited() && quota.messages() > 0,
                Math.min(level.dueMillis(), nextMillis),
                level.waitMillis(),
                quota.messages() == 0 ? quota.reason() : level.reason());
    }

    /**
     * Whether a receive would find a message, or may. While the owner's limits hold back everything, nothing is ready.
     */
    public static Reply readiness(QueueLedger ledger, boolean visible, long dueMillis, long nowMillis) {
        boolean due = dueMillis <= nowMillis;
        boolean ready = visible || due;
        DeliveryQuota quota = ledger.allowance(nowMillis);
        // An expired lease may make room under the in-flight limit.
        boolean mayGo = quota.messages() > 0 || (due && quota.reason() == ThrottleReason.IN_FLIGHT);
        if (!ready || mayGo) {
            return new QueueReply.Readiness(
                    true, ready, dueMillis, ledger.settings().waitMillis());
        }
        boolean byTime = quota.reason() == ThrottleReason.RATE;
        long laterMillis = due ? Long.MAX_VALUE : dueMillis;
        long nextMillis = byTime ? Math.min(laterMillis, DeliveryQuota.nextMillis(ledger.delivery())) : laterMillis;
        return new QueueReply.Readiness(
                true, false, nextMillis, ledger.settings().waitMillis());
    }
}
