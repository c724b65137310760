package io.sluice.node.leader.queue;

import io.sluice.node.leader.Duty;
import io.sluice.node.leader.KindDuties;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.OutboxDispatcher;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.quota.AccountState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** The duties of queues. All tablets of a node share one limit on long polls. */
public final class QueueDuties implements KindDuties {
    private final LongPollLimit limit;
    private final CompletableFuture<QueuePermissions> permissions;
    private final LongAdder expired = new LongAdder();

    /**
     * @param refusedByQuota told of each poll that is refused because of its account's quota
     * @param permissions schedules and moves wait for it
     */
    public QueueDuties(
            Function<ResourceId, Optional<AccountState>> owners,
            Runnable refusedByQuota,
            CompletableFuture<QueuePermissions> permissions) {
        this.permissions = permissions;
        this.limit = new LongPollLimit(LongPollLimit.MAX, owners, refusedByQuota);
    }

    @Override
    public List<Duty> create(LeaderContext context, OutboxDispatcher outbox) {
        PollDuty polls = new PollDuty(context, limit, outbox);
        return List.of(
                new IdleDuty(context, polls, expired::increment),
                polls,
                MoveRunner.duty(context, permissions),
                ScheduleRunner.duty(context, permissions));
    }

    /** Number of long polls that wait on all tablets that this node leads. */
    public int waitingPolls() {
        return limit.waiting();
    }

    /** Number of queues that have expired while this node led their tablets. */
    public long expiredQueues() {
        return expired.sum();
    }
}
