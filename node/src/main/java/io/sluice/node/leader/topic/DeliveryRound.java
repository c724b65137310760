package io.sluice.node.leader.topic;

import io.sluice.node.cluster.Futures;
import io.sluice.node.cluster.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.DeliveryItem;
import io.sluice.node.command.DeliveryTarget;
import io.sluice.node.command.JournalBatch;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Delivers consecutive messages of a topic: first to the subscribed queues, then what those refused to the dead-letter
 * queues. A round may be repeated after any failure, because each queue's cursor skips what it has.
 */
final class DeliveryRound {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Bounds messages times subscriptions. */
    private static final int PAIRS_MAX = 50_000;

    /** Queues that are looked up at once. */
    private static final int LOOKUPS_MAX = 500;

    /** A queue has one subscription to a topic at a time. Dead letters use their subscription's id instead. */
    private static final long SUBSCRIBER_CURSOR = 0;

    private final Router router;
    private final ResourceId topic;
    private final Fanout fanout;
    private final List<DeliveryItem> items = new ArrayList<>();
    private final SortedMap<Fanout.Route, BitSet> deliverable = byRoute();
    private final SortedMap<Fanout.Route, BitSet> failed = byRoute();
    private int filtered;

    /** The items that one route brings to one queue. */
    private record Transfer(Fanout.Route route, ResourceName queue, long cursor, BitSet items) {}

    /** A transfer and its queue, which is absent if it does not exist or does not allow the topic. */
    private record Resolved(Transfer transfer, Optional<CatalogReply.Placed> queue) {}

    /** Takes as many of the messages as have the same subscription versions; at least one. */
    DeliveryRound(Router router, ResourceId topic, Fanout fanout, List<JournalBatch> messages) {
        this.router = router;
        this.topic = topic;
        this.fanout = fanout;
        long first = messages.get(0).first();
        List<Fanout.Route> routes = fanout.routes().stream()
                .filter(route -> route.subscription().appliesTo(first))
                .toList();
        long end = fanout.routes().stream()
                .map(Fanout.Route::subscription)
                .flatMapToLong(version -> LongStream.of(version.from(), version.until()))
                .filter(change -> change > first)
                .reduce(first + Math.min(messages.size(), PAIRS_MAX / (routes.size() + 1)), Math::min);
        for (JournalBatch message : messages.subList(0, (int) (end - first))) {
            Fanout.Match match = fanout.match(message, routes);
            match.deliverable().forEach(route -> itemsOf(deliverable, route).set(items.size()));
            match.undeliverable().forEach(route -> itemsOf(failed, route).set(items.size()));
            filtered += routes.size()
                    - match.deliverable().size()
                    - match.undeliverable().size();
            items.add(match.item());
        }
    }

    /** The number after the last message of this round. */
    long next() {
        return items.get(items.size() - 1).number() + 1;
    }

    /** Completes with the routes that dropped messages. */
    CompletableFuture<Set<Fanout.Route>> run(DeliveryMeters meters) {
        List<Transfer> direct = new ArrayList<>();
        deliverable.forEach(
                (route, indexes) -> direct.add(new Transfer(route, route.queue(), SUBSCRIBER_CURSOR, indexes)));
        return deliver(direct).thenCompose(refused -> {
            refused.forEach(transfer -> itemsOf(failed, transfer.route()).or(transfer.items()));
            List<Transfer> dead = new ArrayList<>();
            SortedMap<Fanout.Route, BitSet> dropped = byRoute();
            failed.forEach((route, indexes) -> route.deadLetterQueue()
                    .ifPresentOrElse(
                            queue -> dead.add(new Transfer(
                                    route, queue, route.subscription().id(), indexes)),
                            () -> dropped.put(route, indexes)));
            return deliver(dead).thenApply(refusedAgain -> {
                refusedAgain.forEach(transfer -> dropped.put(transfer.route(), transfer.items()));
                meters.filtered().increment(filtered);
                meters.delivered().increment(count(direct) - count(refused));
                meters.deadLettered().increment(count(dead) - count(refusedAgain));
                dropped.values().forEach(indexes -> meters.dropped().increment(indexes.cardinality()));
                return dropped.keySet();
            });
        });
    }

    /**
     * Completes with the refused transfers. This node's catalog may be stale, so only the leader's causes a refusal.
     */
    private CompletableFuture<List<Transfer>> deliver(List<Transfer> transfers) {
        List<List<Transfer>> chunks = new ArrayList<>();
        for (int i = 0; i < transfers.size(); i += LOOKUPS_MAX) {
            chunks.add(transfers.subList(i, Math.min(transfers.size(), i + LOOKUPS_MAX)));
        }
        List<Transfer> refused = new ArrayList<>();
        return Futures.inOrder(
                        chunks,
                        chunk -> attempt(chunk, queue -> CompletableFuture.completedFuture(router.known(queue)))
                                .thenCompose(left -> attempt(left, this::locateAtLeader))
                                .thenAccept(refused::addAll))
                .thenApply(done -> refused);
    }

    private CompletableFuture<Optional<CatalogReply.Placed>> locateAtLeader(ResourceName queue) {
        return router.query(TabletId.CATALOG, new CatalogQuery.Locate(queue), System.nanoTime() + CALL_NANOS)
                .thenApply(
                        reply -> reply instanceof CatalogReply.Placed placed ? Optional.of(placed) : Optional.empty());
    }

    private CompletableFuture<List<Transfer>> attempt(
            List<Transfer> transfers, Function<ResourceName, CompletableFuture<Optional<CatalogReply.Placed>>> locate) {
        return Futures.map(
                        transfers,
                        transfer -> locate.apply(transfer.queue()).thenCompose(queue -> authorize(transfer, queue)))
                .thenCompose(this::send);
    }

    private CompletableFuture<Resolved> authorize(Transfer transfer, Optional<CatalogReply.Placed> queue) {
        return queue.map(placed -> fanout.isAllowed(transfer.route(), transfer.queue(), placed))
                .orElseGet(() -> CompletableFuture.completedFuture(false))
                .thenApply(allowed -> new Resolved(transfer, allowed ? queue : Optional.empty()));
    }

    private CompletableFuture<List<Transfer>> send(List<Resolved> transfers) {
        SortedMap<TabletId, List<DeliveryTarget>> byTablet = new TreeMap<>();
        for (Resolved one : transfers) {
            one.queue()
                    .ifPresent(queue -> byTablet.computeIfAbsent(queue.tablet(), any -> new ArrayList<>())
                            .add(target(one.transfer(), queue.resource())));
        }
        Set<Long> missing = ConcurrentHashMap.newKeySet();
        Predicate<CatalogReply.Placed> accepted =
                queue -> !missing.contains(queue.resource().value());
        return Futures.each(byTablet.entrySet(), tablet -> sendTo(tablet.getKey(), tablet.getValue(), missing))
                .thenApply(sent -> transfers.stream()
                        .filter(one -> one.queue().filter(accepted).isEmpty())
                        .map(Resolved::transfer)
                        .toList());
    }

    private CompletableFuture<Void> sendTo(TabletId tablet, List<DeliveryTarget> targets, Set<Long> missing) {
        return Futures.inOrder(DeliveryCommands.pack(topic, items, targets), command -> {
            long deadlineNanos = System.nanoTime() + CALL_NANOS;
            return router.execute(tablet, RequestId.NONE, command, deadlineNanos, OptionalLong.empty())
                    .thenAccept(reply -> missing.addAll(((TabletReply.Accepted) reply).refused()));
        });
    }

    private static DeliveryTarget target(Transfer transfer, ResourceId queue) {
        return new DeliveryTarget(
                queue,
                transfer.cursor(),
                transfer.route().suffix(),
                transfer.route().grouped(),
                transfer.items().stream().boxed().toList());
    }

    private static int count(List<Transfer> transfers) {
        return transfers.stream()
                .mapToInt(transfer -> transfer.items().cardinality())
                .sum();
    }

    private static SortedMap<Fanout.Route, BitSet> byRoute() {
        return new TreeMap<>(Comparator.comparingInt(Fanout.Route::index));
    }

    private static BitSet itemsOf(SortedMap<Fanout.Route, BitSet> routes, Fanout.Route route) {
        return routes.computeIfAbsent(route, any -> new BitSet());
    }
}
