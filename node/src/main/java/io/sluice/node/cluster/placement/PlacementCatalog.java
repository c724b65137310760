package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Reply;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads and changes the placement at the catalog's leader. A node's own catalog goes back in time after a crash. */
public record PlacementCatalog(Router router) {
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** For one step of background work. */
    static long stepDeadline() {
        return System.nanoTime() + STEP_NANOS;
    }

    CompletableFuture<CatalogReply.Cluster> read(long deadlineNanos) {
        return router.query(TabletId.CATALOG, new CatalogQuery.DescribeCluster(), deadlineNanos)
                .thenApply(CatalogReply.Cluster.class::cast);
    }

    /** Records a decision, and decides again if another change came first. Returns the tablets that were added. */
    CompletableFuture<List<TabletId>> change(
            Function<CatalogReply.Cluster, CatalogCommand> decision, RequestId id, long deadlineNanos) {
        return read(deadlineNanos).thenCompose(cluster -> {
            CatalogCommand command = decision.apply(cluster);
            if (command.equals(new CatalogCommand.SetPlacement(cluster.placement(), 0))) {
                return CompletableFuture.completedFuture(List.of());
            }
            return executeAllSteps(command, id, deadlineNanos)
                    .thenCompose(reply -> reply instanceof CatalogReply.TabletsAdded added
                            ? CompletableFuture.completedFuture(added.tablets())
                            : change(decision, id, deadlineNanos));
        });
    }

    private CompletableFuture<Reply> executeAllSteps(CatalogCommand command, RequestId id, long deadlineNanos) {
        return router.execute(TabletId.CATALOG, id, command, deadlineNanos, OptionalLong.empty())
                .thenCompose(reply -> command instanceof CatalogCommand.AbandonTablet abandon
                                && reply instanceof CatalogReply.Abandoning rest
                        ? executeAllSteps(
                                new CatalogCommand.AbandonTablet(abandon.epoch(), abandon.set(), rest.next()),
                                RequestId.NONE,
                                deadlineNanos)
                        : CompletableFuture.completedFuture(reply));
    }

    /** Changes a replica set, unless a move of it has begun or ended since it was read. Blocks. */
    void update(ReplicaSet read, UnaryOperator<ReplicaSet> step) {
        change(
                        cluster -> {
                            Placement now = cluster.placement();
                            ReplicaSet set = now.find(read.tablet()).orElseThrow();
                            return new CatalogCommand.SetPlacement(
                                    set.epoch() == read.epoch() ? now.with(step.apply(set)) : now, 0);
                        },
                        RequestId.NONE,
                        stepDeadline())
                .join();
    }

    /** Executes an idempotent command. Blocks. */
    void execute(TabletId tablet, Command command) {
        router.execute(tablet, RequestId.NONE, command, stepDeadline(), OptionalLong.empty())
                .join();
    }
}
