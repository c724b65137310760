package io.sluice.node.leader.topic;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.cluster.routing.TabletSizes;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.SubscriptionVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The subscribed queues of one topic that have refused its messages because of their limits. Thread-safe. */
final class FullQueues {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Queues that are asked at once. The others have their turn next. */
    private static final int CHECKS_MAX = 100;

    private static final int ROUND_BYTES_MIN = 8 << 10;

    /** Those that were asked longest ago come first. */
    private final Map<ResourceName, CatalogReply.Placed> full = new LinkedHashMap<>();

    private final List<AttemptReport> unreported = new ArrayList<>();
    private boolean checking;

    /** Those that the topic's backlog is kept for, while that is large. */
    private Set<ResourceName> furthestBehind = Set.of();

    private boolean deleted;

    /**
     * The most that a round of catching up sends. It halves with each refusal and doubles with each accepted round: a
     * refused round is in the queue's log too, and many topics may compete for the same room.
     */
    private int roundBytesMax = Limits.JOURNAL_READ_BYTES_MAX;

    /** Returns the queues that the next round leaves out. */
    synchronized Set<ResourceName> beginRound(TopicReply.Undelivered topic, Supplier<Set<ResourceName>> behind) {
        furthestBehind = topic.backlogBytes() >= Limits.TOPIC_BACKLOG_BYTES_MAX / 2 ? behind.get() : Set.of();
        deleted = topic.deleted();
        if (deleted) {
            full.clear();
        }
        return Set.copyOf(full.keySet());
    }

    /**
     * Whether a queue's limits hold for a transfer. Dead letters pass, as do the last messages of a subscription that
     * is gone: ending a subscription must free its topic.
     */
    boolean isLimited(Transfer transfer, Fanout fanout) {
        return !transfer.deadLetters()
                && transfer.resource()
                        .filter(name -> name.kind() == ResourceKind.QUEUE)
                        .isPresent()
                && isSubscribed(transfer.route(), fanout);
    }

    /** Whether a route's subscription still exists, and its topic too. */
    synchronized boolean isSubscribed(Fanout.Route route, Fanout fanout) {
        SubscriptionVersion version = route.subscription();
        return !deleted
                && (version.until() == Long.MAX_VALUE
                        || fanout.routes().stream()
                                .map(Fanout.Route::subscription)
                                .anyMatch(other -> other.id() == version.id() && other.until() == Long.MAX_VALUE));
    }

    /** Takes note of a refusal. */
    synchronized void await(Transfer transfer, CatalogReply.Placed queue) {
        ResourceName name = transfer.resource().orElseThrow();
        roundBytesMax = Math.max(ROUND_BYTES_MIN, roundBytesMax / 2);
        if (full.put(name, queue) == null) {
            report(transfer, reason(name));
        }
    }

    /** Tells why a subscriber waits, by the next {@link #takeReports}. */
    synchronized void report(Transfer transfer, String reason) {
        Fanout.Message first = transfer.messages().get(0);
        unreported.add(new AttemptReport(
                transfer.route().subscription().id(),
                0,
                0,
                0,
                new DeliveryAttempt(first.id(), 1, first.millis(), 0, AttemptOutcome.RETRYING, 0, reason)));
    }

    /** The first of these messages, as many as a round of catching up may send; at least one. */
    synchronized List<JournalBatch> roundOf(List<JournalBatch> messages) {
        int count = 1;
        long bytes = messages.get(0).size();
        while (count < messages.size() && bytes + messages.get(count).size() <= roundBytesMax) {
            bytes += messages.get(count++).size();
        }
        return messages.subList(0, count);
    }

    synchronized void roundAccepted() {
        roundBytesMax = Math.min(Limits.JOURNAL_READ_BYTES_MAX, 2 * roundBytesMax);
    }

    static String reason(ResourceName queue) {
        return "the queue " + queue.name() + " is full";
    }

    /** A failed attempt for each subscriber that has begun to wait since the last call. */
    synchronized List<AttemptReport> takeReports() {
        List<AttemptReport> reports = List.copyOf(unreported);
        unreported.clear();
        return reports;
    }

    /** If the backlog is large, one that it is kept for. */
    synchronized Optional<ResourceName> any() {
        return full.keySet().stream().min(Comparator.comparing(name -> !furthestBehind.contains(name)));
    }

    /** Lets all be tried again. */
    synchronized void clear() {
        full.clear();
    }

    /** Asks the queues, which costs no log entry, and forgets those with room. Completes with whether there are any. */
    CompletableFuture<Boolean> checkForRoom(Router router) {
        List<Map.Entry<ResourceName, CatalogReply.Placed>> asked = beginCheck();
        if (asked.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        return Futures.map(
                        asked, one -> hasRoom(one.getValue(), router).thenApply(room -> endCheck(one.getKey(), room)))
                .thenApply(rooms -> {
                    synchronized (this) {
                        checking = false;
                    }
                    return rooms.contains(true);
                });
    }

    private synchronized List<Map.Entry<ResourceName, CatalogReply.Placed>> beginCheck() {
        if (checking || full.isEmpty()) {
            return List.of();
        }
        checking = true;
        return full.entrySet().stream()
                .limit(CHECKS_MAX)
                .map(one -> Map.entry(one.getKey(), one.getValue()))
                .toList();
    }

    private synchronized boolean endCheck(ResourceName name, boolean room) {
        CatalogReply.Placed known = full.remove(name);
        if (known != null && !room) {
            full.put(name, known);
        }
        return room;
    }

    /** A deleted queue stores nothing, and so has room: the next round finds that it is gone. */
    private static CompletableFuture<Boolean> hasRoom(CatalogReply.Placed queue, Router router) {
        return TabletSizes.of(
                        queue.resource(), query -> router.query(queue.tablet(), query, System.nanoTime() + CALL_NANOS))
                .handle((size, thrown) -> thrown == null && !size.isFull());
    }
}
