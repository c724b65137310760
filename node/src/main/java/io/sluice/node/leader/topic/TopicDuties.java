package io.sluice.node.leader.topic;

import io.sluice.node.cluster.memory.MemoryBudget;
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
        OutboundConnections connections)
        implements KindDuties {
    @Override
    public List<Duty> create(LeaderContext context, OutboxDispatcher outbox) {
        Function<Query, Reply> replica = query -> context.read(query, Reply.class)
                .orElseThrow(() -> ProposeFailure.unknown("the replica of " + context.tablet() + " is closed"));
        CompletableFuture<TopicDelivery.Parts> parts = fanouts.thenApply(factory -> new TopicDelivery.Parts(
                context.tablet(), replica, context.router().get(), factory, meters, memory, executor));
        return List.of(
                new DeliveryDuty(parts, new PublishThrottles(context::propose), executor),
                new SendingDuty(parts, context::logMillis, connections, executor));
    }
}
