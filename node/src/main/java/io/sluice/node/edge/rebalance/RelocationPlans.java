package io.sluice.node.edge.rebalance;

import io.sluice.api.v1.PlanRelocationsRequest;
import io.sluice.api.v1.PlanRelocationsResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Serves {@code PlanRelocations}. A node makes one measurement at a time, which bounds its memory. Never blocks. */
public final class RelocationPlans {
    private static final int SECONDS_DEFAULT = 5;

    /** Fits into the default deadline of a call. */
    private static final int SECONDS_MAX = 15;

    private static final Executor OWN_THREAD = Thread::startVirtualThread;

    private final Router router;
    private final String region;
    private final Semaphore measuring = new Semaphore(1);

    public RelocationPlans(Router router, String region) {
        this.router = router;
        this.region = region;
    }

    public CompletableFuture<PlanRelocationsResponse> plan(ApiCall call, PlanRelocationsRequest request) {
        int seconds = request.getMeasureSeconds() == 0 ? SECONDS_DEFAULT : request.getMeasureSeconds();
        if (seconds < 1 || seconds > SECONDS_MAX) {
            throw new ApiFailure(
                    ErrorShape.INVALID_PARAMETER_VALUE, "A measurement takes 1 to " + SECONDS_MAX + " seconds.");
        }
        if (!measuring.tryAcquire()) {
            throw ProposeFailure.overloaded("this node is measuring the load for another call");
        }
        LoadSurvey survey = new LoadSurvey(
                (tablet, query) ->
                        router.query(tablet, query, call.deadlineNanos()).join(),
                System::nanoTime);
        CompletableFuture<PlanRelocationsResponse> plan = CompletableFuture.supplyAsync(
                        () -> survey.read(
                                TabletId.CATALOG, new CatalogQuery.DescribeCluster(), CatalogReply.Cluster.class),
                        OWN_THREAD)
                .thenComposeAsync(
                        cluster -> measure(survey, cluster, seconds).thenApply(loads -> response(cluster, loads)),
                        OWN_THREAD);
        // The copy, because a caller that cancels it must not keep this step from running.
        return plan.whenComplete((response, thrown) -> measuring.release()).copy();
    }

    private static CompletableFuture<List<Load>> measure(LoadSurvey survey, CatalogReply.Cluster cluster, int seconds) {
        Placement placement = cluster.placement();
        List<TabletId> spares = placement.ownedBy(DedicatedTablet.NO_OWNER);
        List<LoadSurvey.Sample> first = cluster.tablets().stream()
                .filter(KnownTablet::servesData)
                .map(KnownTablet::tablet)
                .filter(tablet ->
                        !spares.contains(tablet) && !placement.unavailable().contains(tablet))
                .map(survey::sample)
                .toList();
        return CompletableFuture.supplyAsync(
                () -> first.stream().map(survey::since).toList(),
                CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, OWN_THREAD));
    }

    private PlanRelocationsResponse response(CatalogReply.Cluster cluster, List<Load> loads) {
        Placement placement = cluster.placement();
        List<Load> shared =
                loads.stream().filter(one -> placement.isShared(one.tablet())).toList();
        Rebalancing plan = Rebalancing.of(shared);
        PlanRelocationsResponse.Builder response = PlanRelocationsResponse.newBuilder();
        for (Load load : loads) {
            response.addTabletsBuilder()
                    .setTabletId(load.tablet().value())
                    .setDedicated(!placement.isShared(load.tablet()))
                    .setMessagesPerSecond(load.total())
                    .setFixedPerSecond(load.fixed())
                    .setPlannedPerSecond(plan.planned().getOrDefault(load.tablet(), load.total()));
        }
        for (Rebalancing.Step step : plan.steps()) {
            response.addRelocationsBuilder()
                    .setQueueName(step.queue().name().name())
                    .setAccount(step.queue().name().account())
                    .setQueueArn(Arn.of(region, step.queue().name()))
                    .setFromTabletId(step.from().value())
                    .setToTabletId(step.to().value())
                    .setMessagesPerSecond(step.queue().load());
        }
        return response.addAllAdvice(advice(cluster, shared, plan)).build();
    }

    private static List<String> advice(CatalogReply.Cluster cluster, List<Load> shared, Rebalancing plan) {
        List<String> advice = new ArrayList<>();
        int nodes = cluster.members().size();
        int tablets = (int) cluster.tablets().stream()
                .filter(one -> cluster.placement().isShared(one.tablet()))
                .count();
        int useful = Rebalancing.usefulTablets(shared, nodes - tablets);
        if (useful > 0) {
            advice.add("the cluster has more nodes (" + nodes + ") than shared tablets (" + tablets
                    + "), so busy queues must share one; run 'sluice add-tablets " + useful + "', and measure again");
        }
        plan.heldByFixedLoad(shared)
                .forEach(tablet -> advice.add("most load of tablet " + tablet.value()
                        + " comes from topics and streams, which do not relocate;"
                        + " 'sluice stream spread' distributes the shards of a stream"));
        cluster.placement()
                .unavailable()
                .forEach(tablet -> advice.add("tablet " + tablet.value() + " has no leader, and was left out"));
        return advice;
    }
}
