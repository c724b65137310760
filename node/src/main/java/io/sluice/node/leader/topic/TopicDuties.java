package io.sluice.node.leader.topic;

import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.KindDuties;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.OutboxDispatcher;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Creates the delivery duty of each tablet that this node leads.
 *
 * @param fanouts completes when the node's API has started
 * @param executor evaluates filters and signs messages
 */
public record TopicDuties(
        CompletableFuture<Fanout.Factory> fanouts,
        Executor executor,
        DeliveryMeters meters,
        MemoryBudget memory,
        OutboundBudget connections)
        implements KindDuties {
    @Override
    public List<Duty> create(LeaderContext context, OutboxDispatcher outbox) {
        return List.of(
                new DeliveryDuty(
                        parts(context, query -> readAsLeader(context, query)),
                        new PublishThrottles(context::propose),
                        executor),
                new SendingDuty(
                        parts(context, query -> read(context, query)), context::logMillis, connections, executor));
    }

    private CompletableFuture<TopicDelivery.Parts> parts(LeaderContext context, Function<Query, Reply> replica) {
        return fanouts.thenApply(factory -> new TopicDelivery.Parts(
                context.tablet(), replica, context.router().get(), factory, meters, memory, executor));
    }

    /**
     * A round can outlast the leadership, and the replica can meanwhile be given up and copied again. The new copy may
     * lack messages that the round has seen; the round would take them for delivered, and trim them.
     */
    private static Reply readAsLeader(LeaderContext context, Query query) {
        Reply reply = read(context, query);
        if (!context.tablets().leads(context.tablet())) {
            throw ProposeFailure.unknown("this node no longer leads " + context.tablet());
        }
        return reply;
    }

    private static Reply read(LeaderContext context, Query query) {
        return context.read(query, Reply.class)
                .orElseThrow(() -> ProposeFailure.unknown("the replica of " + context.tablet() + " is closed"));
    }
}
