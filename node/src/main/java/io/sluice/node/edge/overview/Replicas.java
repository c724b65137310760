package io.sluice.node.edge.overview;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.NearestReplicas;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.cluster.routing.TabletSizes;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.resource.CatalogPages;
import io.sluice.node.model.JournalSummary;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.queue.QueueCount;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.raft.api.Tablets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the nearest replicas. Blocks. */
record Replicas(Tablets tablets, Router router, NearestReplicas nearest) {
    static final int RESOURCES_MAX = 50_000;

    private static final int PAGE = 1_000;

    /** Empty if the resource is gone. A replica that cannot answer fails the call, so that nothing is left out. */
    <R extends Reply> Optional<R> read(TabletId tablet, Query query, Class<R> type) {
        return ask(tablet, query, type).get();
    }

    /** Begins such a read, so that several can be on their way to other nodes. */
    <R extends Reply> Supplier<Optional<R>> ask(TabletId tablet, Query query, Class<R> type) {
        CompletableFuture<Optional<Reply>> answer = nearest.query(tablet, query);
        return () -> expect(type, tablet, answer.join());
    }

    /** Begins to read what a resource stores on some tablets. */
    LongSupplier askBytes(List<TabletId> holders, ResourceId resource) {
        List<CompletableFuture<ResourceSize>> sizes = holders.stream()
                .map(tablet -> TabletSizes.of(
                        resource,
                        query -> nearest.query(tablet, query)
                                .thenApply(answer ->
                                        expect(Reply.class, tablet, answer).orElseThrow())))
                .toList();
        return () -> sizes.stream().mapToLong(size -> size.join().bytes()).sum();
    }

    /** The log times of tablets differ only after most clocks were wrong. */
    long logMillis(TabletId tablet) {
        return tablets.logMillis(nearest.isRemote(tablet) ? TabletId.CATALOG : tablet);
    }

    private static <R extends Reply> Optional<R> expect(Class<R> type, TabletId tablet, Optional<Reply> answer) {
        Reply reply = answer.orElseThrow(() -> new ApiFailure(
                ErrorShape.SERVICE_UNAVAILABLE, "This node reaches no usable replica of " + tablet + " now."));
        return Optional.of(reply).filter(type::isInstance).map(type::cast);
    }

    Optional<LocatedResource> locate(ResourceName name) {
        return router.known(name).map(placed -> LocatedResource.of(name, placed));
    }

    List<ResourceName> names(ResourceKind kind, String account) {
        CatalogPages catalog = new CatalogPages(query -> CompletableFuture.completedFuture(
                read(TabletId.CATALOG, query, Reply.class).orElseThrow()));
        List<ResourceName> names = new ArrayList<>();
        for (boolean more = true; more && names.size() < RESOURCES_MAX; ) {
            String after = names.isEmpty() ? "" : names.get(names.size() - 1).name();
            CatalogReply.Names page = catalog.names(new CatalogQuery.ListNames(kind, account, "", after, PAGE))
                    .join();
            names.addAll(page.names());
            more = page.more();
        }
        return names;
    }

    Map<ResourceId, RateHistory.Counters> counters() {
        Map<ResourceId, RateHistory.Counters> counters = new HashMap<>();
        List<JournalSummary> journals = new ArrayList<>();
        for (KnownTablet known : read(TabletId.CATALOG, new CatalogQuery.DescribeCluster(), CatalogReply.Cluster.class)
                .orElseThrow()
                .tablets()) {
            TabletId tablet = known.tablet();
            countQueues(tablet, counters);
            read(tablet, new TopicQuery.Statistics(10 * PAGE), TopicReply.Statistics.class)
                    .ifPresent(found -> journals.addAll(found.journals()));
            read(tablet, new StreamQuery.Statistics(10 * PAGE), StreamReply.Statistics.class)
                    .ifPresent(found -> journals.addAll(found.journals()));
        }
        journals.stream()
                .collect(Collectors.groupingBy(
                        JournalSummary::resource, Collectors.summingLong(JournalSummary::appended)))
                .forEach((id, added) -> counters.put(id, new RateHistory.Counters(added, 0, 0)));
        return counters;
    }

    private void countQueues(TabletId tablet, Map<ResourceId, RateHistory.Counters> counters) {
        long after = 0;
        List<QueueCount> page;
        do {
            page = read(tablet, new QueueQuery.CountMessages(after, PAGE), QueueReply.Counted.class)
                    .map(QueueReply.Counted::queues)
                    .orElse(List.of());
            for (QueueCount count : page) {
                if (count.added() > 0) {
                    counters.put(
                            count.queue(),
                            new RateHistory.Counters(count.added(), count.added() - count.stored(), count.stored()));
                }
                after = count.queue().value();
            }
        } while (page.size() == PAGE && counters.size() < RESOURCES_MAX);
    }
}
