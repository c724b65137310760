package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.queue.fifo.FifoLedger;
import io.sluice.node.machine.queue.ledger.DeliveryQuota;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.model.queue.DeliverySettings;
import io.sluice.node.model.queue.ThrottleReason;

/**
 * Changes and describes how a queue delivers its messages: pause, rate and in-flight limits. AWS has no counterpart.
 */
final class DeliveryRules {
    private DeliveryRules() {}

    /**
     * Pausing a paused queue keeps the time of its first pause; new limits start unused.
     *
     * @param reviewGroups re-checks the message groups that the old limits throttled
     */
    static Reply set(QueueCommand.SetDelivery command, QueueLedger ledger, Runnable reviewGroups, long nowMillis) {
        DeliverySettings now = ledger.delivery();
        long pausedMillis = command.paused()
                .map(paused -> !paused ? 0 : now.pausedMillis() == 0 ? nowMillis : now.pausedMillis())
                .orElse(now.pausedMillis());
        DeliveryLimits limits = command.limits().orElse(now.limits());
        boolean review = !limits.groupRate().equals(now.limits().groupRate())
                || limits.groupInFlightMax() != now.limits().groupInFlightMax();
        ledger.setDelivery(
                new DeliverySettings(pausedMillis, limits, limits.equals(now.limits()) ? now.paidMicros() : 0));
        if (review) {
            reviewGroups.run();
        }
        return Reply.Done.DONE;
    }

    /** What would throttle a receive: a limit on all messages, or else one on some of them. */
    private static ThrottleReason withheld(QueueLedger ledger, DeliveryQuota quota, ReadContext context) {
        if (quota.messages() == 0) {
            return quota.reason();
        }
        ThrottleReason all =
                FifoLedger.levelOf(context.view(), ledger, context.nowMillis()).reason();
        return all == ThrottleReason.NOTHING && ledger.throttled() > 0 ? ThrottleReason.GROUPS : all;
    }

    static Reply describe(QueueQuery.DescribeDelivery query, ReadContext context) {
        return QueueLedger.of(context.view(), query.queue())
                .<Reply>map(ledger -> {
                    DeliveryQuota quota = ledger.allowance(context.nowMillis());
                    long nextMillis = DeliveryQuota.nextMillis(ledger.delivery());
                    boolean later = nextMillis != Long.MAX_VALUE && nextMillis > context.nowMillis();
                    return new QueueReply.DeliveryDescribed(
                            ledger.delivery(), withheld(ledger, quota, context), later ? nextMillis : 0);
                })
                .orElseGet(() -> new Reply.Rejected(RejectionCode.RESOURCE_MISSING, ""));
    }
}
