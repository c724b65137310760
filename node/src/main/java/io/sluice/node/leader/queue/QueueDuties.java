package io.sluice.node.leader.queue;

import io.sluice.node.leader.Duty;
import io.sluice.node.leader.KindDuties;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.OutboxDispatcher;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.quota.AccountState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The duties of queues. All tablets of a node share one limit on long polls. */
public final class QueueDuties implements KindDuties {
    private final LongPollLimit limit;

    /** @param refusedByQuota told of each poll that is refused because of its account's quota */
    public QueueDuties(Function<ResourceId, Optional<AccountState>> owners, Runnable refusedByQuota) {
        this.limit = new LongPollLimit(LongPollLimit.MAX, owners, refusedByQuota);
    }

    @Override
    public List<Duty> create(LeaderContext context, OutboxDispatcher outbox) {
        return List.of(new PollDuty(context, limit, outbox), MoveRunner.duty(context), ScheduleRunner.duty(context));
    }

    /** Number of long polls that wait on all tablets that this node leads. */
    public int waitingPolls() {
        return limit.waiting();
    }
}
