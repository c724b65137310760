package io.sluice.node.leader.topic;

import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.DeliveryProgress;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The subscribers of one topic that live rounds leave out, because a tablet that they need was unavailable, they were
 * full or refused by its policy, or their next message cannot be read. Each has its own position in the journal, from
 * which it catches up. For one round at a time; {@link #require}, {@link #awaitRoom} and the methods for retries are
 * thread-safe.
 */
final class LaggingSubscribers {
    private final TabletId home;
    private final Map<Key, Lag> lags = new LinkedHashMap<>();
    private final Map<Key, TabletId> found = new ConcurrentHashMap<>();
    /** The subscriptions that rounds have left out for each lag. Some may have ended since. */
    private final Map<Key, Set<Long>> leftOut = new HashMap<>();

    /** What the catalog last said about the relocations of each queue that waits for a tablet. */
    private final Map<Key, CatalogReply.Placed> relocated = new HashMap<>();

    private final FullQueues fullQueues = new FullQueues();

    /** Those that only another round can show to be ready. */
    private final Set<Key> toRetry = ConcurrentHashMap.newKeySet();

    // These stay as they are during a round, or its end would advance subscribers that it has left out.
    private volatile List<TabletId> unavailable = List.of();
    private volatile Set<ResourceName> full = Set.of();
    private volatile Set<Key> resting = Set.of();

    /** Whether this round replays to a subscriber that gets no live messages yet, and whether its queue was full. */
    private volatile boolean archiveOnly;

    private volatile boolean archiveRefused;

    private volatile boolean backlogLarge;

    /** Successive subscriptions of one queue or stream share its cursor, so they lag together. */
    private record Key(Optional<ResourceName> resource, long subscription) {
        static Key of(Fanout.Route route) {
            return new Key(
                    route.resource(),
                    route.resource().isPresent() ? 0 : route.subscription().id());
        }
    }

    private record Lag(long next, TabletId awaited) {}

    /** Takes the topic's own tablet. */
    LaggingSubscribers(TabletId home) {
        this.home = home;
    }

    /** Fixes which tablets count as unavailable during the next round, and which queues as full. */
    void beginRound(List<TabletId> tablets, TopicReply.Undelivered topic) {
        unavailable = tablets;
        full = fullQueues.beginRound(topic, this::furthestBehind);
        resting = Set.copyOf(toRetry);
        backlogLarge = topic.backlogBytes() >= Limits.TOPIC_BACKLOG_BYTES_MAX / 2;
        found.clear();
        archiveOnly = false;
        archiveRefused = false;
    }

    /** Has a queue try again after each step of a relocation, because it may need the awaited tablet no longer. */
    void followRelocations(Function<ResourceName, Optional<CatalogReply.Placed>> catalog) {
        relocated.keySet().retainAll(lags.keySet());
        lags.replaceAll((key, lag) -> key.resource
                .filter(any -> unavailable.contains(lag.awaited))
                .flatMap(catalog)
                .filter(now -> now.relocation() > 0 || now.relocatingTo().isPresent() || relocated.containsKey(key))
                .filter(now -> !now.equals(relocated.put(key, now)))
                .map(changed -> new Lag(lag.next, home))
                .orElse(lag));
    }

    /** A full queue then waits without a position, because the journal need keep nothing for it. */
    void readOnlyArchive() {
        archiveOnly = true;
    }

    /**
     * Whether the topic keeps this round's messages for a subscriber that a policy refuses. Ending a subscription must
     * free its topic. And another account must not make the topic refuse its publishers, so it gets only half of the
     * backlog.
     */
    boolean keepsFor(Fanout.Route route, String account, Fanout fanout) {
        return fullQueues.isSubscribed(route, fanout)
                && (account.equals(fanout.account()) || !backlogLarge || archiveOnly);
    }

    /** Whether a route has no earlier messages to get, and its queue was not full. */
    boolean isReady(Fanout.Route route) {
        return isLive(route) && !hasRefused(Key.of(route));
    }

    private boolean hasRefused(Key key) {
        return resting.contains(key) || key.resource.filter(full::contains).isPresent();
    }

    private Set<ResourceName> furthestBehind() {
        long first = firstNeeded(Long.MAX_VALUE);
        return lags.entrySet().stream()
                .filter(one -> one.getValue().next == first)
                .flatMap(one -> one.getKey().resource.stream())
                .collect(Collectors.toSet());
    }

    FullQueues fullQueues() {
        return fullQueues;
    }

    /** Leaves a full queue out until it has room. The caller must fail the round. */
    void awaitRoom(Transfer transfer, CatalogReply.Placed queue) {
        fullQueues.await(transfer, queue);
        fallBehind(transfer.route(), queue.tablet());
    }

    /** Leaves a subscriber out until {@link #retryNow}. The caller must fail the round. */
    void retryLater(Transfer transfer, String reason) {
        fullQueues.report(transfer, reason);
        toRetry.add(Key.of(transfer.route()));
        fallBehind(transfer.route(), home);
    }

    /** Returns whether any subscriber has waited for this. */
    boolean retryNow() {
        return toRetry.removeIf(any -> true);
    }

    /** Whether a subscriber waits for room or for its retry. */
    boolean hasRefusals() {
        return !toRetry.isEmpty() || fullQueues.any().isPresent();
    }

    private void fallBehind(Fanout.Route route, TabletId awaited) {
        if (archiveOnly) {
            archiveRefused = true;
        } else {
            found.put(Key.of(route), awaited);
        }
    }

    /**
     * What the next leader needs to go on from a live position; empty if nobody is behind, or too many are. Call it
     * after each live round with its routes, because later ones lack the subscriptions that have ended.
     */
    Optional<DeliveryProgress> progress(List<Fanout.Route> routes, long liveNext) {
        leftOut.keySet().retainAll(lags.keySet());
        if (lags.isEmpty()) {
            return Optional.empty();
        }
        routes.stream().filter(route -> !isLive(route)).forEach(this::noteLeftOut);
        List<Long> behind =
                leftOut.values().stream().flatMap(Set::stream).sorted().toList();
        return Optional.of(new DeliveryProgress(liveNext, behind))
                .filter(any -> behind.size() <= DeliveryProgress.BEHIND_MAX);
    }

    private void noteLeftOut(Fanout.Route route) {
        Set<Long> ids = leftOut.computeIfAbsent(Key.of(route), any -> new TreeSet<>());
        if (ids.size() <= DeliveryProgress.BEHIND_MAX) {
            ids.add(route.subscription().id());
        }
    }

    /**
     * Lets those that were behind at an earlier leader catch up from the front of the journal. Returns false if one of
     * them has ended: its queue is then unknown, so all must begin there.
     */
    boolean resume(DeliveryProgress progress, List<Fanout.Route> current) {
        Set<Long> ids = Set.copyOf(progress.behind());
        List<Fanout.Route> behind = current.stream()
                .filter(route -> ids.contains(route.subscription().id()))
                .toList();
        if (behind.size() < ids.size()) {
            return false;
        }
        for (Fanout.Route route : behind) {
            lags.put(Key.of(route), new Lag(0, home));
            noteLeftOut(route);
        }
        return true;
    }

    /** Fails the round if a route needs an unavailable tablet. */
    void require(Fanout.Route route, List<TabletId> tablets) {
        for (TabletId tablet : tablets) {
            if (unavailable.contains(tablet)) {
                found.put(Key.of(route), tablet);
                throw ProposeFailure.unknown(tablet + " has no leader");
            }
        }
    }

    /** Leaves the subscribers behind that have failed the round; false if it has failed for another reason. */
    boolean leaveBehind(long liveNext) {
        found.forEach((key, tablet) ->
                lags.merge(key, new Lag(liveNext, tablet), (known, fresh) -> new Lag(known.next, tablet)));
        return archiveRefused || !found.isEmpty();
    }

    boolean isEmpty() {
        return lags.isEmpty();
    }

    boolean isLive(Fanout.Route route) {
        return lags.isEmpty() || !lags.containsKey(Key.of(route));
    }

    boolean waits(Fanout.Route route) {
        Key key = Key.of(route);
        Lag lag = lags.get(key);
        return lag != null && waits(key, lag);
    }

    private boolean waits(Key key, Lag lag) {
        return unavailable.contains(lag.awaited) || hasRefused(key);
    }

    /** The earliest position from which a subscriber can catch up now. */
    OptionalLong catchUpFrom() {
        return lags.entrySet().stream()
                .filter(one -> !waits(one.getKey(), one.getValue()))
                .mapToLong(one -> one.getValue().next)
                .min();
    }

    boolean catchesUp(Fanout.Route route, long from) {
        Key key = Key.of(route);
        Lag lag = lags.get(key);
        return lag != null && catchesUp(key, lag, from);
    }

    private boolean catchesUp(Key key, Lag lag, long from) {
        return lag.next == from && !waits(key, lag);
    }

    /** Records a round of catching up. Subscribers that have reached the live position are live again. */
    void caughtUp(long from, long next, long liveNext) {
        fullQueues.roundAccepted();
        lags.entrySet().removeIf(one -> next >= liveNext && catchesUp(one.getKey(), one.getValue(), from));
        lags.replaceAll((key, lag) -> catchesUp(key, lag, from) ? new Lag(next, lag.awaited) : lag);
    }

    /** The first message that any subscriber still needs. */
    long firstNeeded(long liveNext) {
        return lags.values().stream().mapToLong(Lag::next).reduce(liveNext, Math::min);
    }
}
