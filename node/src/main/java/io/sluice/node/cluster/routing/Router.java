package io.sluice.node.cluster.routing;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.AccountState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Routes calls from any node to the leader of their tablet, and retries until the deadline if leadership moves. Futures
 * fail only with {@code ProposeFailure}.
 */
public interface Router {
    /** How long to keep trying to undo a command. */
    long UNDO_NANOS = TimeUnit.SECONDS.toNanos(20);

    /**
     * Executes a command under a request id. If {@code waitMillis} is empty, a long poll waits for the resource's
     * default time. Cancelling the future of a long poll ends the poll at once and returns any messages it has received
     * to the queue.
     */
    CompletableFuture<Reply> execute(
            TabletId tablet, RequestId requestId, Command command, long deadlineNanos, OptionalLong waitMillis);

    /** Like {@link #execute}. When {@code endWait} is completed, the leader answers a long poll with what it has. */
    default CompletableFuture<Reply> poll(
            TabletId tablet,
            RequestId requestId,
            Command command,
            long deadlineNanos,
            OptionalLong waitMillis,
            CompletableFuture<Void> endWait) {
        return execute(tablet, requestId, command, deadlineNanos, waitMillis);
    }

    /**
     * Undoes a command whose reply did not reach the caller, as far as possible: received messages are returned to the
     * queue.
     *
     * @param neverSent false if the reply may have reached the caller after all, so that its receive must count
     */
    default void undo(TabletId tablet, RequestId requestId, Command command, Reply reply, boolean neverSent) {

        command.undo(reply, neverSent).ifPresent(undo -> {
            var unused = execute(tablet, requestId.undo(), undo, System.nanoTime() + UNDO_NANOS, OptionalLong.empty());
        });
    }

    CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos);

    /** Describes the cluster for a report, which must not wait for a silent node. Not for decisions: it may lag. */
    default CompletableFuture<Reply> describeForReport(long deadlineNanos) {
        return query(TabletId.CATALOG, new CatalogQuery.DescribeCluster(), deadlineNanos);
    }

    /** Looks up an active resource in this node's own replica of the catalog, which may lag. */
    Optional<CatalogReply.Placed> known(ResourceName name);

    /** See {@link CatalogCache#origin}. */
    default Optional<CatalogReply.Origin> origin() {
        return Optional.of(CatalogReply.Origin.NONE);
    }

    /** Those of the cluster; none until this node has had the catalog. */
    default Downtimes downtimes() {
        return origin().map(CatalogReply.Origin::downtimes).orElse(Downtimes.NONE);
    }

    /** The account that has a resource, from this node's own replica of the catalog, which may lag. */
    default Optional<AccountState> ownerOf(ResourceId resource) {
        return Optional.empty();
    }

    /** See {@link CatalogCache#idMasks}. */
    default CatalogReply.IdMasks idMasks(ResourceId resource) {
        return CatalogReply.IdMasks.NONE;
    }

    /**
     * Finds an active resource, first in this node's own replica of the catalog, then at the catalog's leader. Replies
     * {@link CatalogReply.Placed} or {@link Reply.Rejected}.
     */
    CompletableFuture<Reply> locate(ResourceName name, long deadlineNanos);

    /**
     * The tablet to query in place of a missing resource's tablet if the caller must not learn that the resource does
     * not exist. Always the same for a name, and not predictable from outside the cluster.
     */
    TabletId decoyTablet(ResourceName name);

    /**
     * The format version in force on a tablet as far as this node knows, see {@link Format}. Check it before writing a
     * field that a later version introduced. Commands and queries that are entirely from a later version are refused
     * without such a check.
     */
    int format(TabletId tablet);

    /** The leader of a tablet as far as this node knows. */
    Optional<NodeId> leaderOf(TabletId tablet);

    /** The placed tablets of which this node reaches no leader. */
    default List<TabletId> leaderless() {
        return List.of();
    }

    /** The tablets that have had no ready leader for some seconds, so that work for others should not wait for them. */
    default List<TabletId> unavailable() {
        return List.of();
    }
}
