package io.sluice.node.edge.overview;

import io.grpc.ServerServiceDefinition;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.api.v1.GetHistoryRequest;
import io.sluice.api.v1.GetHistoryResponse;
import io.sluice.api.v1.ListResourcesRequest;
import io.sluice.api.v1.ListResourcesResponse;
import io.sluice.api.v1.OverviewServiceGrpc;
import io.sluice.api.v1.ResourceLink;
import io.sluice.api.v1.ResourceSummary;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.cluster.routing.NearestReplicas;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves {@code OverviewService}. One thread reads for all callers, which bounds its CPU and its memory. */
public final class OverviewEndpoint implements ServiceEndpoint, AutoCloseable {
    public static final long SAMPLE_MILLIS = 10_000;

    private static final int WAITING_MAX = 64;
    private static final int PAGE_MAX = 500;

    /** Work that has waited so long needs attention. */
    private static final long OLD_MILLIS = 60_000;

    private final ServiceParts parts;
    private final Replicas replicas;
    private final Inventory inventory;
    private final RateHistory history = new RateHistory();
    private final ExecutorService reader = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(WAITING_MAX),
            new DefaultThreadFactory("overview", true),
            (task, pool) -> {
                throw ProposeFailure.overloaded(WAITING_MAX + " calls for overviews are waiting");
            });

    public OverviewEndpoint(ServiceParts parts, Tablets tablets) {
        this.parts = parts;
        this.replicas = new Replicas(tablets, parts.router(), new NearestReplicas(tablets, parts.router()));
        this.inventory = new Inventory(replicas, parts.region());
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServiceBinder service = parts.binder(OverviewServiceGrpc.getServiceDescriptor(), ResourceKind.QUEUE);
        service.unary(
                OverviewServiceGrpc.getListResourcesMethod(),
                (call, request) -> whenCurrent(call, () -> list(call, request)));
        service.unary(
                OverviewServiceGrpc.getGetHistoryMethod(),
                (call, request) -> whenCurrent(call, () -> history(call, request)));
        return service.build();
    }

    /** To be called every {@link #SAMPLE_MILLIS}. Blocks. */
    public void sample(boolean ready) {
        inventory.dropExpired();
        try {
            if (ready) {
                history.add(parts.clockMillis().getAsLong(), replicas.counters());
            } else {
                history.interrupt();
            }
        } catch (ApiFailure replicaIsBeingReplaced) {
            history.interrupt();
        }
    }

    @Override
    public void close() {
        reader.shutdownNow();
    }

    /** Asks the catalog's leader first, so that a node that is cut off fails instead of showing old figures. */
    private <R> CompletableFuture<R> whenCurrent(ApiCall call, Supplier<R> read) {
        return call.await(parts.router()
                        .query(TabletId.CATALOG, new CatalogQuery.DescribeCluster(), call.deadlineNanos()))
                .thenApplyAsync(reached -> read.get(), reader);
    }

    private GetHistoryResponse history(ApiCall call, GetHistoryRequest request) {
        return history.sum(visible(call, find(call, request.getKind(), request.getName())).stream()
                .map(row -> row.resource().id())
                .toList());
    }

    private ListResourcesResponse list(ApiCall call, ListResourcesRequest request) {
        require(
                request.getOffset() >= 0 && request.getLimit() >= 1 && request.getLimit() <= PAGE_MAX,
                "offset is at least 0, and limit is 1 to " + PAGE_MAX + ".");
        Inventory.Listing listing = find(call, request.getKind(), request.getName());
        List<Row> rows = new ArrayList<>(visible(call, listing));
        if (request.getKind().equals("stream")
                && request.getOrder().equals("attention")
                && request.getName().isEmpty()) {
            rows.addAll(visible(call, inventory.failingDirectPuts(call.account())));
        }
        Set<String> deadLetterQueues = rows.stream()
                .flatMap(row -> row.summary().getLinksList().stream())
                .filter(link -> request.getKind().equals("queue"))
                .map(ResourceLink::getName)
                .collect(Collectors.toSet());
        BiFunction<ResourceId, String, String> failures =
                parts.cipher().failures().reasons();
        String search = request.getSearch().toLowerCase(Locale.ROOT);
        List<ResourceSummary> all = ordered(
                        rows.stream()
                                .filter(row -> row.summary()
                                        .getName()
                                        .toLowerCase(Locale.ROOT)
                                        .contains(search))
                                .map(row -> completed(
                                        row,
                                        deadLetterQueues,
                                        failures.apply(row.resource().id(), ""))),
                        request.getOrder())
                .toList();
        return ListResourcesResponse.newBuilder()
                .addAllResources(all.stream()
                        .skip(request.getOffset())
                        .limit(request.getLimit())
                        .toList())
                .setTotal(all.size())
                .setIncomplete(listing.incomplete())
                .build();
    }

    private ResourceSummary completed(Row row, Set<String> deadLetterQueues, String readFailure) {
        RateHistory.Rates rates = history.rates(row.resource().id());
        return row.summary().toBuilder()
                .setReadFailure(readFailure)
                .setInPerSecond(rates.in())
                .setOutPerSecond(rates.out())
                .setDeadLetterQueue(deadLetterQueues.contains(row.summary().getName()))
                .build();
    }

    private static Stream<ResourceSummary> ordered(Stream<ResourceSummary> byName, String order) {
        Comparator<ResourceSummary> age = Comparator.comparingLong(ResourceSummary::getAgeMillis);
        return switch (order) {
            case "", "name" -> byName;
            case "backlog" ->
                byName.sorted(
                        Comparator.comparingLong(ResourceSummary::getBacklog).reversed());
            case "bytes" ->
                byName.sorted(
                        Comparator.comparingLong(ResourceSummary::getBytes).reversed());
            case "age" -> byName.sorted(age.reversed());
            case "rate" ->
                byName.sorted(Comparator.comparingDouble(ResourceSummary::getInPerSecond)
                        .reversed());
            case "links" -> byName.filter(one -> one.getLinksCount() > 0);
            case "attention" ->
                byName.filter(OverviewEndpoint::needsAttention)
                        .sorted(Comparator.comparing((ResourceSummary one) ->
                                        !one.getFailingPipe().isEmpty())
                                .thenComparingDouble(one ->
                                        one.getDeadLetterQueue() ? one.getInPerSecond() : one.getFailingSubscriptions())
                                .thenComparing(age)
                                .reversed());
            default ->
                throw new ApiFailure(
                        ErrorShape.VALIDATION, "order is name, backlog, bytes, age, rate, attention or links.");
        };
    }

    private static boolean needsAttention(ResourceSummary one) {
        return one.getFull()
                || one.getFailingSubscriptions() > 0
                || !one.getFailingPipe().isEmpty()
                || !one.getReadFailure().isEmpty()
                || (one.getBacklog() > 0 && (one.getDeadLetterQueue() || one.getAgeMillis() >= OLD_MILLIS));
    }

    private Inventory.Listing find(ApiCall call, String kind, String name) {
        require(kind.matches("queue|topic|stream"), "kind is queue, topic or stream.");
        require(name.matches("[\\w.-]{0,256}"), "A name has up to 256 letters, digits, hyphens, underscores and dots.");
        return inventory.find(
                new ResourceName(ResourceKind.valueOf(kind.toUpperCase(Locale.ROOT)), call.account(), name));
    }

    private List<Row> visible(ApiCall call, Inventory.Listing listing) {
        Instant now = Instant.ofEpochMilli(parts.clockMillis().getAsLong());
        return listing.rows().stream()
                .flatMap(row -> row.seenBy(call.caller(), now).stream())
                .toList();
    }

    private static void require(boolean condition, String text) {
        if (!condition) {
            throw new ApiFailure(ErrorShape.VALIDATION, text);
        }
    }
}
