package io.sluice.node.leader.queue;

import io.sluice.node.leader.Duty;
import io.sluice.node.leader.KindDuties;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.OutboxDispatcher;
import java.util.List;

/** The duties of queues. All tablets of a node share one limit on long polls. */
public final class QueueDuties implements KindDuties {
    private final LongPollLimit limit = new LongPollLimit(LongPollLimit.MAX);

    @Override
    public List<Duty> create(LeaderContext context, OutboxDispatcher outbox) {
        return List.of(new PollDuty(context, limit, outbox), MoveRunner.duty(context), ScheduleRunner.duty(context));
    }

    /** Number of long polls that wait on all tablets that this node leads. */
    public int waitingPolls() {
        return limit.waiting();
    }
}
