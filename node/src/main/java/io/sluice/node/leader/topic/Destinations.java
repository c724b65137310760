package io.sluice.node.leader.topic;

import com.google.common.base.Throwables;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.leader.DeliveryBatches;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Brings transfers to their queues, streams and backlogs. Each has a cursor that skips what it has, so a transfer may
 * be repeated.
 *
 * @param home the topic's tablet
 * @param replay the id of the replay that the messages belong to; 0 for live ones
 */
record Destinations(
        Router router, TabletId home, ResourceId topic, Fanout fanout, long replay, LaggingSubscribers lagging) {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final String BACKLOG_FULL =
            "too many deliveries wait for the endpoint; `sluice cluster finalize` lifts this limit";

    /** Resources that are looked up at once. */
    private static final int LOOKUPS_MAX = 500;

    /** Queues share the bytes of a message, but each stream gets a copy. So many are made at once. */
    static final long COPIED_BYTES_MAX = 4 << 20;

    /** Why a resource has refused the messages from a number on. It has the earlier ones. */
    private record Refused(boolean full, long first) {
        static final Refused MISSING = new Refused(false, 0);
    }

    /** A transfer and its resource, which is absent if it is refused. Only a stream has a plan. */
    private record Resolved(
            Transfer transfer, Optional<CatalogReply.Placed> placed, Optional<StreamDelivery> plan, boolean allowed) {
        Transfer.Refusal refusal(Refused why, LaggingSubscribers lagging) {
            if (plan.isPresent()) {
                // The repeated round finds the new shards, or that the stream is gone.
                throw ProposeFailure.unknown("a stream is being resharded");
            }
            if (!why.full() && placed.flatMap(CatalogReply.Placed::relocatingTo).isPresent()) {
                // Its source was abandoned. The end of the relocation tells whether the target has the queue.
                throw ProposeFailure.unknown("a subscribed queue is relocating");
            }
            ResourceName name = transfer.resource().orElseThrow();
            return new Transfer.Refusal(
                    transfer.from(why.first()),
                    why.full()
                            ? FullQueues.reason(name)
                            : "the " + name.kind().name().toLowerCase(Locale.ROOT) + " " + name.name()
                                    + (allowed ? " does not exist" : " does not allow this topic to send to it"),
                    why.full()
                            ? Optional.of(() -> lagging.awaitRoom(transfer, placed.orElseThrow()))
                            : Optional.empty());
        }
    }

    /** Completes with the refusals. This node's catalog may be stale, so only the leader's causes one. */
    CompletableFuture<List<Transfer.Refusal>> deliver(List<Transfer> transfers) {
        List<Transfer> inside = transfers.stream()
                .filter(transfer -> transfer.resource().isPresent())
                .toList();
        List<Transfer.Refusal> refused = new ArrayList<>();
        return Futures.inOrder(
                        chunks(inside),
                        chunk -> attempt(chunk, name -> CompletableFuture.completedFuture(router.known(name)))
                                .thenCompose(left -> attempt(
                                        left.stream()
                                                .map(Transfer.Refusal::transfer)
                                                .toList(),
                                        this::locateAtLeader))
                                .thenAccept(refused::addAll))
                .thenCombine(
                        enqueue(transfers.stream()
                                .filter(transfer -> transfer.resource().isEmpty())
                                .toList()),
                        (done, full) ->
                                Stream.concat(refused.stream(), full.stream()).toList());
    }

    static boolean isToStream(Fanout.Route route) {
        return route.resource().filter(name -> name.kind().spansTablets()).isPresent();
    }

    private static List<List<Transfer>> chunks(List<Transfer> transfers) {
        List<List<Transfer>> chunks = new ArrayList<>();
        int first = 0;
        long copiedBytes = 0;
        for (int i = 0; i < transfers.size(); i++) {
            Transfer transfer = transfers.get(i);
            if (isToStream(transfer.route())) {
                copiedBytes += transfer.items().stream()
                        .mapToLong(item -> item.payload().size())
                        .sum();
            }
            if (i + 1 - first == LOOKUPS_MAX || copiedBytes >= COPIED_BYTES_MAX || i + 1 == transfers.size()) {
                chunks.add(transfers.subList(first, i + 1));
                first = i + 1;
                copiedBytes = 0;
            }
        }
        return chunks;
    }

    private CompletableFuture<List<Transfer.Refusal>> enqueue(List<Transfer> transfers) {
        DeliveryBatches batches = new DeliveryBatches(topic);
        Set<Long> full = ConcurrentHashMap.newKeySet();
        transfers.forEach(one ->
                batches.add(topic, one.route().subscription().id(), one.route().suffix(), false, one.items()));
        return Futures.inOrder(
                        batches.finish(),
                        batch -> execute(home, new TopicCommand.Enqueue(topic, replay, without(full, batch)))
                                .thenAccept(reply -> full.addAll(reply.refused())))
                .thenApply(sent -> transfers.stream()
                        .filter(one -> full.contains(one.route().subscription().id()))
                        .map(one -> new Transfer.Refusal(
                                one, BACKLOG_FULL, Optional.of(() -> lagging.retryLater(one, BACKLOG_FULL))))
                        .toList());
    }

    /** A backlog that has refused a batch gets no later one, for the same reason as in {@link #sendTo}. */
    private static DeliveryBatch without(Set<Long> subscriptions, DeliveryBatch batch) {
        return new DeliveryBatch(
                batch.source(),
                batch.items(),
                batch.targets().stream()
                        .filter(target -> !subscriptions.contains(target.cursor()))
                        .toList());
    }

    private CompletableFuture<Optional<CatalogReply.Placed>> locateAtLeader(ResourceName name) {
        return router.query(TabletId.CATALOG, new CatalogQuery.Locate(name), System.nanoTime() + CALL_NANOS)
                .thenApply(
                        reply -> reply instanceof CatalogReply.Placed placed ? Optional.of(placed) : Optional.empty());
    }

    private CompletableFuture<List<Transfer.Refusal>> attempt(
            List<Transfer> transfers, Function<ResourceName, CompletableFuture<Optional<CatalogReply.Placed>>> locate) {
        return Futures.map(
                        transfers,
                        transfer -> locate.apply(transfer.resource().orElseThrow())
                                .thenCompose(found -> found.map(placed -> resolve(transfer, placed))
                                        .orElseGet(() -> CompletableFuture.completedFuture(missing(transfer)))))
                .thenCompose(this::send);
    }

    private CompletableFuture<Resolved> resolve(Transfer transfer, CatalogReply.Placed placed) {
        ResourceName name = transfer.resource().orElseThrow();
        if (!name.kind().spansTablets()) {
            lagging.require(transfer.route(), List.of(placed.tablet()));
        }
        return fanout.isAllowed(transfer.route(), name, placed).thenCompose(allowed -> {
            if (!allowed) {
                return fanout.problemOfPolicy(name, placed).thenApply(problem -> denied(transfer, problem));
            }
            if (!name.kind().spansTablets()) {
                return CompletableFuture.completedFuture(
                        new Resolved(transfer, Optional.of(placed), Optional.empty(), true));
            }
            return StreamDelivery.plan(
                            router,
                            new StreamDelivery.Cursor(placed.resource(), topic, cursor(transfer)),
                            transfer.messages(),
                            tablets -> lagging.require(transfer.route(), tablets),
                            System.nanoTime() + CALL_NANOS)
                    .thenApply(plan -> plan.isPresent()
                            ? new Resolved(transfer, Optional.of(placed), plan, true)
                            : missing(transfer));
        });
    }

    /**
     * A denial gives the messages up, as on AWS. Nobody may have meant that of a stored policy which cannot be
     * evaluated, so they wait until it is rewritten.
     */
    private Resolved denied(Transfer transfer, Optional<String> problem) {
        ResourceName target = transfer.resource().orElseThrow();
        if (problem.isPresent() && lagging.keepsFor(transfer.route(), target.account(), fanout)) {
            lagging.retryLater(
                    transfer, "the policy of " + target.name() + " has a part that cannot be evaluated: rewrite it");
            throw ProposeFailure.unknown("a subscriber's policy cannot be evaluated");
        }
        return new Resolved(transfer, Optional.empty(), Optional.empty(), false);
    }

    /** Whether another account's resource exists is not told. */
    private static Resolved missing(Transfer transfer) {
        return new Resolved(
                transfer,
                Optional.empty(),
                Optional.empty(),
                transfer.resource()
                        .orElseThrow()
                        .account()
                        .equals(transfer.route().subscription().subscriber().owner()));
    }

    private CompletableFuture<List<Transfer.Refusal>> send(List<Resolved> transfers) {
        SortedMap<TabletId, DeliveryBatches> byTablet = new TreeMap<>();
        transfers.forEach(one -> one.placed()
                .ifPresent(placed -> pack(
                        one, placed, tablet -> byTablet.computeIfAbsent(tablet, any -> new DeliveryBatches(topic)))));
        Map<ResourceId, Resolved> limited = new HashMap<>();
        transfers.stream()
                .filter(one -> lagging.fullQueues().isLimited(one.transfer(), fanout))
                .forEach(one -> one.placed().ifPresent(placed -> limited.put(placed.resource(), one)));
        Map<ResourceId, Refused> refused = new ConcurrentHashMap<>();
        return Futures.each(
                        byTablet.entrySet(),
                        tablet -> Futures.inOrder(
                                        tablet.getValue().finish(),
                                        batch -> sendTo(tablet.getKey(), batch, limited, refused))
                                .exceptionallyCompose(thrown -> leaveOffersBehind(tablet.getKey(), transfers, thrown)))
                .thenApply(sent -> transfers.stream()
                        .flatMap(one -> one.placed()
                                .map(placed -> Stream.ofNullable(refused.get(placed.resource())))
                                .orElseGet(() -> Stream.of(Refused.MISSING))
                                .map(why -> one.refusal(why, lagging)))
                        .toList());
    }

    /** A queue that is offered to a tablet without a leader answers nothing, and must not hold up the others. */
    private CompletableFuture<Void> leaveOffersBehind(TabletId silent, List<Resolved> transfers, Throwable thrown) {
        if (Throwables.getRootCause(thrown) instanceof ProposeFailure failure
                && failure.kind() == ProposeFailure.Kind.TIMED_OUT) {
            transfers.forEach(one -> lagging.require(
                    one.transfer().route(),
                    one
                            .transfer()
                            .resource()
                            .flatMap(router::known)
                            .filter(now -> now.tablet().equals(silent))
                            .flatMap(CatalogReply.Placed::relocatingTo)
                            .stream()
                            .toList()));
        }
        return CompletableFuture.failedFuture(thrown);
    }

    /**
     * A resource that has refused a batch gets no later one: if it had room by then, its cursor would pass the refused
     * messages, and a repetition would take them for delivered.
     */
    private CompletableFuture<Void> sendTo(
            TabletId tablet, DeliveryBatch batch, Map<ResourceId, Resolved> limited, Map<ResourceId, Refused> refused) {

        DeliveryBatch rest = batch.without(refused::containsKey).limitedFor(limited::containsKey);
        if (rest.targets().isEmpty()) {
            return CompletableFuture.allOf();
        }
        return execute(tablet, new TabletCommand.Deliver(rest)).thenAccept(reply -> {
            reply.refused().forEach(id -> refused.put(new ResourceId(id), Refused.MISSING));
            boolean waits = false;
            for (int i = 0; i < reply.full().size(); i++) {
                ResourceId queue = new ResourceId(reply.full().get(i));
                refused.put(queue, new Refused(true, reply.firstRefused().get(i)));
                waits |= awaitRoom(Objects.requireNonNull(limited.get(queue)));
            }
            if (waits) {
                throw ProposeFailure.unknown("a subscribed queue is full");
            }
        });
    }

    /** Returns false for another account's queue, whose dead-letter queue is tried first. */
    private boolean awaitRoom(Resolved full) {
        boolean own = full.transfer().resource().orElseThrow().account().equals(fanout.account());
        if (own) {
            lagging.awaitRoom(full.transfer(), full.placed().orElseThrow());
        }
        return own;
    }

    private void pack(Resolved one, CatalogReply.Placed placed, Function<TabletId, DeliveryBatches> batches) {
        Transfer transfer = one.transfer();
        Fanout.Route route = transfer.route();
        if (one.plan().isEmpty()) {
            batches.apply(placed.tablet())
                    .add(placed.resource(), cursor(transfer), route.suffix(), route.grouped(), transfer.items());
            return;
        }
        one.plan().get().pack(route, batches);
    }

    /**
     * A resource has one subscription to a topic at a time, but may take the dead letters of many.
     */
    private long cursor(Transfer transfer) {
        if (replay != 0) {
            return DeliveryTarget.replayCursor(replay, transfer.deadLetters());
        }
        return transfer.deadLetters() ? transfer.route().subscription().id() : 0;
    }

    private CompletableFuture<TabletReply.Accepted> execute(TabletId tablet, Command command) {
        return router.execute(tablet, RequestId.NONE, command, System.nanoTime() + CALL_NANOS, OptionalLong.empty())
                .thenApply(TabletReply.Accepted.class::cast);
    }
}
