package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.Format;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads and changes the record of the cluster's relocation, and asks its tablets about it. */
public record RelocationCatalog(Router router) {
    /** The running relocation, or else the last one. There is none before the upgrade is finalized. */
    public CompletableFuture<Optional<Relocation>> last(long deadlineNanos) {
        return router.format(TabletId.CATALOG) < Format.RELOCATIONS
                ? CompletableFuture.completedFuture(Optional.empty())
                : router.query(TabletId.CATALOG, new CatalogQuery.GetRelocation(), deadlineNanos)
                        .thenApply(RelocationCatalog::relocation);
    }

    /**
     * Has the catalog choose a target, checks it, and records the relocation. It begins again if the target has become
     * unavailable meanwhile, as a new tablet does for a moment when its first election is slow.
     *
     * @param check returns the bytes to copy, or fails
     */
    CompletableFuture<Reply> begin(
            CatalogCommand.BeginRelocation ask, Function<TabletId, CompletableFuture<Long>> check, long deadlineNanos) {
        return execute(TabletId.CATALOG, ask, deadlineNanos).thenCompose(answer -> {
            if (!(answer instanceof CatalogReply.RelocationTarget target)) {
                return CompletableFuture.completedFuture(answer);
            }
            return check.apply(target.tablet())
                    .thenApply(bytes -> new CatalogCommand.BeginRelocation(
                            ask.resource(), ask.dedicated(), Optional.of(target.tablet()), OptionalLong.of(bytes)))
                    .thenCompose(checked -> execute(TabletId.CATALOG, checked, deadlineNanos))
                    .thenCompose(reply ->
                            reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.NOT_READY
                                    ? begin(ask, check, deadlineNanos)
                                    : CompletableFuture.completedFuture(reply));
        });
    }

    CompletableFuture<Optional<Relocation>> cancel(Relocation running, String reason, long deadlineNanos) {
        return execute(TabletId.CATALOG, new CatalogCommand.CancelRelocation(running.number(), reason), deadlineNanos)
                .thenApply(RelocationCatalog::relocation);
    }

    CompletableFuture<TabletReply.RelocationStatus> status(
            TabletId tablet, long number, ResourceId resource, long deadlineNanos) {
        return router.query(tablet, new TabletQuery.DescribeRelocation(number, resource), deadlineNanos)
                .thenApply(TabletReply.RelocationStatus.class::cast);
    }

    /** Executes an idempotent command. */
    CompletableFuture<Reply> execute(TabletId tablet, Command command, long deadlineNanos) {
        return router.execute(tablet, RequestId.NONE, command, deadlineNanos, OptionalLong.empty());
    }

    static Optional<Relocation> relocation(Reply reply) {
        return ((CatalogReply.LastRelocation) reply).relocation();
    }
}
