package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.cluster.MemberChanges;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Shows and changes the placement from any node. Futures fail like those of {@code Administration}. */
public record PlacementAdministration(PlacementCatalog catalog, StatusPoll statusPoll, NodeSurvey survey) {
    public CompletableFuture<PlacementReport> describe(long deadlineNanos) {
        return catalog.router().describeForReport(deadlineNanos).thenApply(reply -> {
            CatalogReply.Cluster cluster = (CatalogReply.Cluster) reply;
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
        List<TabletId> reused = new CopyOnWriteArrayList<>();
        return decide(
                        (cluster, now) -> {
                            requireKnownVoters(cluster);
                            CatalogCommand.SetPlacement placed =
                                    now.addShared(cluster.tablets().size(), count);
                            reused.clear();
                            now.spares().stream()
                                    .filter(placed.placement()::isShared)
                                    .forEach(reused::add);
                            // The older command needs no later format.
                            return cluster.placement().hasSets() || !reused.isEmpty()
                                    ? placed
                                    : new CatalogCommand.AddTablets(count);
                        },
                        id,
                        deadlineNanos)
                .thenApply(
                        added -> Stream.concat(reused.stream(), added.stream()).toList());
    }

    /** Tells what a lost tablet held, and gives it up if that is confirmed. */
    public CompletableFuture<CatalogReply.Names> abandon(TabletId tablet, boolean confirmed, long deadlineNanos) {
        return new RelocationCatalog(catalog.router())
                .last(deadlineNanos)
                .thenCompose(relocation -> abandon(tablet, confirmed, relocation, deadlineNanos));
    }

    private CompletableFuture<CatalogReply.Names> abandon(
            TabletId tablet, boolean confirmed, Optional<Relocation> relocation, long deadlineNanos) {
        BiFunction<CatalogReply.Cluster, PlacementChanges, CatalogCommand> decision = (cluster, now) -> {
            CatalogCommand command = now.abandon(tablet);
            relocation.ifPresent(last -> now.checkAbandonment(tablet, last));
            return confirmed ? command : new CatalogCommand.SetPlacement(cluster.placement(), 0);
        };
        return catalog.router()
                .query(TabletId.CATALOG, new CatalogQuery.ListHeld(tablet), deadlineNanos)
                .thenCompose(reply -> {
                    if (!(reply instanceof CatalogReply.Names held)) {
                        throw ProposeFailure.overloaded("too many long reads are running");
                    }
                    return decide(decision, RequestId.NONE, deadlineNanos).thenApply(done -> held);
                });
    }

    /** The dead members whose replicas have all been rebuilt elsewhere. A drained one is expected back. */
    public List<PeerId> deadWithoutReplicas(CatalogReply.Cluster cluster) {
        if (!cluster.placement().hasSets()) {
            return List.of();
        }
        Map<NodeId, StatusResponse> statuses = statusPoll.latest();
        return Stream.concat(survey.layout(cluster, statuses).nodes().stream(), survey.joining(statuses))
                .filter(node -> node.health() == NodeView.Health.DEAD && !node.leaving())
                .map(NodeView::peer)
                .filter(peer -> !cluster.placement().includes(peer)
                        && !cluster.members().contains(new CatalogReply.Member(peer.node(), true)))
                .toList();
    }

    /** Adds spare tablets until there are so many. */
    CompletableFuture<?> provideSpares(int count, long deadlineNanos) {
        return decide(
                (cluster, now) -> {
                    int missing = count - now.spares().size();
                    return missing > 0
                            ? addingSpares(cluster, now, missing)
                            : new CatalogCommand.SetPlacement(cluster.placement(), 0);
                },
                RequestId.NONE,
                deadlineNanos);
    }

    private void requireKnownVoters(CatalogReply.Cluster cluster) {
        if (!cluster.placement().hasSets() && !survey.hasStableMembers()) {
            throw new Refusal(Refusal.Reason.CONFLICT, "a node is joining or leaving; add tablets when that is done");
        }
    }

    private CatalogCommand addingSpares(CatalogReply.Cluster cluster, PlacementChanges now, int count) {
        requireKnownVoters(cluster);
        return new CatalogCommand.SetPlacement(now.addTablets(cluster.tablets().size(), count, true), count);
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
