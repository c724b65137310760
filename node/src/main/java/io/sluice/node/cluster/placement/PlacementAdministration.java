package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.cluster.MemberChanges;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.Placement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Shows and changes the placement from any node. Futures fail like those of {@code Administration}. */
public record PlacementAdministration(PlacementCatalog catalog, StatusPoll statusPoll, NodeSurvey survey) {
    public CompletableFuture<PlacementReport> describe(long deadlineNanos) {
        return catalog.read(deadlineNanos).thenApply(cluster -> {
            Layout layout = survey.layout(cluster, statusPoll.latest());
            return PlacementReport.of(
                    layout, !PlacementDuty.next(layout).placement().equals(cluster.placement()));
        });
    }

    public CompletableFuture<?> update(Optional<Integer> replicas, Optional<Boolean> balancing, long deadlineNanos) {
        return change(now -> now.update(replicas, balancing), deadlineNanos);
    }

    public CompletableFuture<?> move(TabletId tablet, NodeId from, NodeId to, long deadlineNanos) {
        return change(now -> now.move(tablet, from, to), deadlineNanos);
    }

    public CompletableFuture<?> cancel(TabletId tablet, long deadlineNanos) {
        return change(now -> now.cancel(tablet), deadlineNanos);
    }

    /** Refuses the removal of a node whose replicas fit nowhere. Blocks. */
    public void checkRemoval(NodeId node, MemberChanges now, long deadlineNanos) {
        new PlacementChanges(survey.layout(catalog.read(deadlineNanos).join(), now.statuses()))
                .checkRemoval(now.member(node).peer());
    }

    public CompletableFuture<List<TabletId>> addTablets(int count, RequestId id, long deadlineNanos) {
        return decide(
                (cluster, now) -> {
                    CatalogCommand placed = adding(cluster, now, count, false);
                    // The older command needs no later format.
                    return cluster.placement().hasSets() ? placed : new CatalogCommand.AddTablets(count);
                },
                id,
                deadlineNanos);
    }

    /** Adds spare tablets until there are so many. */
    CompletableFuture<?> provideSpares(int count, long deadlineNanos) {
        return decide(
                (cluster, now) -> {
                    int missing = count
                            - cluster.placement()
                                    .ownedBy(DedicatedTablet.NO_OWNER)
                                    .size();
                    return missing > 0
                            ? adding(cluster, now, missing, true)
                            : new CatalogCommand.SetPlacement(cluster.placement(), 0);
                },
                RequestId.NONE,
                deadlineNanos);
    }

    private CatalogCommand adding(CatalogReply.Cluster cluster, PlacementChanges now, int count, boolean spare) {
        if (!cluster.placement().hasSets() && !survey.hasStableMembers()) {
            throw new Refusal(Refusal.Reason.CONFLICT, "a node is joining or leaving; add tablets when that is done");
        }
        return new CatalogCommand.SetPlacement(now.addTablets(cluster.tablets().size(), count, spare), count);
    }

    private CompletableFuture<?> change(Function<PlacementChanges, Placement> decision, long deadlineNanos) {
        return decide(
                (cluster, now) -> new CatalogCommand.SetPlacement(decision.apply(now), 0),
                RequestId.NONE,
                deadlineNanos);
    }

    private CompletableFuture<List<TabletId>> decide(
            BiFunction<CatalogReply.Cluster, PlacementChanges, CatalogCommand> decision,
            RequestId id,
            long deadlineNanos) {
        return statusPoll
                .take()
                .thenCompose(statuses -> catalog.change(
                        cluster -> decision.apply(cluster, new PlacementChanges(survey.layout(cluster, statuses))),
                        id,
                        deadlineNanos));
    }
}
