package io.sluice.node.leader.topic;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.expiry.EndpointPosition;
import io.sluice.node.model.expiry.ExpiredQueue;
import io.sluice.node.raft.api.Tablets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of the catalog's leader that ends the subscriptions of expired queues, on the topics of all accounts
 * (ADR 0043). A queue stays listed until every tablet was searched, so any step can be repeated. For one thread.
 */
public final class ExpiredSubscriptions {
    public static final long ROUND_MILLIS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(ExpiredSubscriptions.class);
    private static final int QUEUES_PER_ROUND_MAX = 500;
    /** A call ends well before the hold on its queue's name. */
    private static final long CALL_NANOS = TimeUnit.MILLISECONDS.toNanos(Limits.EXPIRED_NAME_HELD_MILLIS / 2);
    /** While a tablet is down each round finds the same queues, and would search the other tablets again. */
    private static final int ROUNDS_SKIPPED_IN_AN_OUTAGE = 6;

    private final Tablets tablets;
    private final Router router;
    private Optional<ExpiredQueue> after = Optional.empty();
    private int skipped;

    public ExpiredSubscriptions(Tablets tablets, Router router) {
        this.tablets = tablets;
        this.router = router;
    }

    /** Blocks; does nothing on a node that does not lead the catalog. */
    public void round() {
        if (!tablets.leads(TabletId.CATALOG) || skipped-- > 0) {
            return;
        }
        skipped = 0;
        List<ExpiredQueue> queues = tablets.queryStale(
                        TabletId.CATALOG,
                        new CatalogQuery.ListExpired(after, QUEUES_PER_ROUND_MAX),
                        CatalogReply.Expired.class)
                .map(CatalogReply.Expired::queues)
                .orElse(List.of());
        after = queues.size() == QUEUES_PER_ROUND_MAX ? Optional.of(queues.getLast()) : Optional.empty();
        if (queues.isEmpty()) {
            return;
        }
        if (Futures.map(dataTablets(), tablet -> search(tablet, queues)).join().contains(false)) {
            skipped = ROUNDS_SKIPPED_IN_AN_OUTAGE;
        } else {
            Futures.each(queues, this::end).join();
        }
    }

    private List<TabletId> dataTablets() {
        var cluster =
                (CatalogReply.Cluster) router.query(TabletId.CATALOG, new CatalogQuery.DescribeCluster(), deadline())
                        .join();
        return cluster.tablets().stream()
                .filter(KnownTablet::servesData)
                .map(KnownTablet::tablet)
                .toList();
    }

    /** Completes with whether the tablet has no subscription of these queues any more. */
    private CompletableFuture<Boolean> search(TabletId tablet, List<ExpiredQueue> queues) {
        if (router.unavailable().contains(tablet)) {
            return CompletableFuture.completedFuture(false);
        }
        return search(tablet, queues, EndpointPosition.FIRST).handle((done, thrown) -> {
            if (thrown != null) {
                LOG.info(
                        "cannot end the subscriptions of expired queues yet, will retry tablet={}: {}",
                        tablet,
                        thrown.toString());
            }
            return thrown == null;
        });
    }

    private CompletableFuture<Void> search(TabletId tablet, List<ExpiredQueue> queues, EndpointPosition from) {
        return router.query(tablet, new TopicQuery.SubscriptionsOf(queues, from), deadline())
                .thenApply(TopicReply.QueueSubscriptions.class::cast)
                .thenCompose(page -> Futures.each(page.found(), found -> unsubscribe(tablet, found))
                        .thenCompose(ended -> page.next()
                                .map(next -> search(tablet, queues, next))
                                .orElseGet(CompletableFuture::allOf)));
    }

    /** The hold follows the search and outlasts the command, so no new queue can have asked for this subscription. */
    private CompletableFuture<Reply> unsubscribe(TabletId tablet, TopicReply.QueueSubscription found) {
        long deadlineNanos = deadline();
        return execute(TabletId.CATALOG, new CatalogCommand.HoldExpiredName(found.queue()), deadlineNanos)
                .thenCompose(held -> held instanceof Reply.Done
                        ? execute(
                                tablet,
                                new TopicCommand.Unsubscribe(found.topic(), found.subscription()),
                                deadlineNanos)
                        : CompletableFuture.completedFuture(held));
    }

    private CompletableFuture<Void> end(ExpiredQueue expired) {
        return execute(TabletId.CATALOG, new CatalogCommand.EndExpiry(expired), deadline())
                .thenAccept(reply -> {
                    if (reply instanceof Reply.Done) {
                        LOG.info(
                                "an expired queue has no subscriptions any more account={} queue={} resource={}",
                                expired.account(),
                                expired.name(),
                                expired.queue());
                    }
                });
    }

    private CompletableFuture<Reply> execute(TabletId tablet, Command command, long deadlineNanos) {
        return router.execute(tablet, RequestId.NONE, command, deadlineNanos, OptionalLong.empty());
    }

    private static long deadline() {
        return System.nanoTime() + CALL_NANOS;
    }
}
