package io.sluice.node.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.leader.KindDuties;
import io.sluice.node.leader.item.ExpiryDuty;
import io.sluice.node.leader.queue.QueueDuties;
import io.sluice.node.leader.stream.ShardWatch;
import io.sluice.node.leader.stream.StreamDuties;
import io.sluice.node.leader.topic.DeliveryMeters;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.leader.topic.OutboundConnections;
import io.sluice.node.leader.topic.TopicDuties;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Creates what a leader does for queues, topics, streams and item tables. */
final class DutySetup {
    private DutySetup() {}

    static List<KindDuties> ofEachKind(
            CompletableFuture<Fanout.Factory> fanouts,
            ShardWatch shardWatch,
            MemoryBudget memory,
            OutboundConnections outbound,
            MeterRegistry meters,
            ShutdownSequence shutdown) {
        ExecutorService delivering = Executors.newFixedThreadPool(
                Runtime.getRuntime().availableProcessors(), new DefaultThreadFactory("topic-delivery", true));
        shutdown.add("topic-delivery", delivering::shutdownNow);
        QueueDuties queues = new QueueDuties();
        Gauge.builder("sluice.polls.waiting", queues, QueueDuties::waitingPolls)
                .description("long polls that wait for messages on the tablets that this node leads")
                .register(meters);
        return List.of(
                queues,
                new TopicDuties(fanouts, delivering, DeliveryMeters.of(meters), memory, outbound),
                new StreamDuties(shardWatch),
                ExpiryDuty.ofItemTablet());
    }
}
