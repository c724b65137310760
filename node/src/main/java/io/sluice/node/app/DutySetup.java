package io.sluice.node.app;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.node.app.meters.GroupLagMeters;
import io.sluice.node.app.meters.JournalMeters;
import io.sluice.node.app.meters.QueueMeters;
import io.sluice.node.app.meters.UsageMeters;
import io.sluice.node.app.tasks.PeriodicTasks;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.cluster.placement.SpareTablets;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.leader.DroppedOutputs;
import io.sluice.node.leader.KindDuties;
import io.sluice.node.leader.Leadership;
import io.sluice.node.leader.item.ExpiryDuty;
import io.sluice.node.leader.queue.QueueDuties;
import io.sluice.node.leader.queue.QueuePermissions;
import io.sluice.node.leader.quota.NodeClusterReader;
import io.sluice.node.leader.quota.QuotaGuard;
import io.sluice.node.leader.quota.Refusals;
import io.sluice.node.leader.quota.UsageDuty;
import io.sluice.node.leader.stream.ShardWatch;
import io.sluice.node.leader.stream.StreamDuties;
import io.sluice.node.leader.topic.DeliveryMeters;
import io.sluice.node.leader.topic.ExpiredSubscriptions;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.leader.topic.TopicDuties;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.quota.AccountState;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Creates what a leader does for queues, topics, streams and item tables, and for the quotas of accounts. */
final class DutySetup {
    /** How soon an account is found over its quota, or below it; also the age of the metrics of resources. */
    private static final long MEASURE_MILLIS = 5_000;

    private static final int USAGE_QUERIES_MAX = 64;

    private final Supplier<CatalogCache> catalog;
    private final Supplier<Router> router;
    private final MeterRegistry meters;
    private final ShutdownSequence shutdown;
    private final Refusals refusals;

    /** The suppliers are used only once the tablets run. */
    DutySetup(
            Supplier<CatalogCache> catalog, Supplier<Router> router, MeterRegistry meters, ShutdownSequence shutdown) {
        this.catalog = catalog;
        this.router = router;
        this.meters = meters;
        this.shutdown = shutdown;
        this.refusals = Refusals.of(meters);
    }

    List<KindDuties> ofEachKind(
            CompletableFuture<Fanout.Factory> fanouts,
            CompletableFuture<QueuePermissions> permissions,
            ShardWatch shardWatch,
            MemoryBudget memory,
            OutboundBudget outbound) {
        ExecutorService delivering = Executors.newFixedThreadPool(
                Runtime.getRuntime().availableProcessors(), new DefaultThreadFactory("topic-delivery", true));
        shutdown.add("topic-delivery", delivering::shutdownNow);
        QueueDuties queues = new QueueDuties(this::ownerOf, refusals.longPolls()::increment, permissions);
        Gauge.builder("sluice.polls.waiting", queues, QueueDuties::waitingPolls)
                .description("long polls that wait for messages on the tablets that this node leads")
                .register(meters);
        FunctionCounter.builder("sluice.queues.expired", queues, QueueDuties::expiredQueues)
                .description("queues that this node has deleted because no consumer used them for their ExpiresAfter")
                .register(meters);
        return List.of(
                queues,
                new TopicDuties(fanouts, delivering, DeliveryMeters.of(meters), memory, outbound),
                new StreamDuties(shardWatch),
                new DroppedOutputs(meters),
                ExpiryDuty.ofItemTablet());
    }

    UsageDuty usage(Tablets tablets, int dedicatedTablets) {
        ExecutorService answering = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(USAGE_QUERIES_MAX),
                new DefaultThreadFactory("usage", true),
                (task, pool) -> {
                    throw ProposeFailure.overloaded(USAGE_QUERIES_MAX + " calls for the usage are waiting");
                });
        shutdown.add("usage", answering::shutdownNow);
        return new UsageDuty(
                new NodeClusterReader(tablets, catalog.get(), router),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                answering,
                dedicatedTablets);
    }

    /** The tablets that this node leads, behind the quotas of accounts. */
    SpareTablets guarded(Leadership leadership, Tablets tablets, UsageDuty usage, int dedicatedTablets) {
        return new SpareTablets(
                new QuotaGuard(leadership, tablets, this::ownerOf, usage, refusals),
                dedicatedTablets,
                refusals.dedicatedTablets()::increment);
    }

    void startTasks(PeriodicTasks tasks, Leadership leadership, Tablets tablets, UsageDuty usage) {
        tasks.every(MEASURE_MILLIS, "queue-meters", new QueueMeters(leadership, tablets, meters)::measure);
        tasks.every(MEASURE_MILLIS, "journal-meters", new JournalMeters(tablets, meters)::measure);
        tasks.every(MEASURE_MILLIS, "group-lag-meters", new GroupLagMeters(tablets, router.get(), meters)::measure);
        tasks.every(MEASURE_MILLIS, "usage", new UsageMeters(usage, meters)::round);
        tasks.every(
                ExpiredSubscriptions.ROUND_MILLIS,
                "expired-subscriptions",
                new ExpiredSubscriptions(tablets, router.get())::round);
    }

    private Optional<AccountState> ownerOf(ResourceId resource) {
        return catalog.get().accounts().ownerOf(resource);
    }
}
