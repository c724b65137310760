package io.sluice.node.leader.topic;

import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The subscribers of one topic that live rounds leave out, because a tablet that they need was unavailable. Each has
 * its own position in the journal, from which it catches up. For one round at a time; {@link #require} is thread-safe.
 */
final class LaggingSubscribers {
    private final Map<Key, Lag> lags = new LinkedHashMap<>();
    private final Map<Key, TabletId> found = new ConcurrentHashMap<>();
    private volatile List<TabletId> unavailable = List.of();

    /** Successive subscriptions of one queue or stream share its cursor, so they lag together. */
    private record Key(Optional<ResourceName> resource, long subscription) {
        static Key of(Fanout.Route route) {
            return new Key(
                    route.resource(),
                    route.resource().isPresent() ? 0 : route.subscription().id());
        }
    }

    private record Lag(long next, TabletId awaited) {}

    /** Fixes which tablets count as unavailable during the next round. */
    void beginRound(List<TabletId> tablets) {
        unavailable = tablets;
        found.clear();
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
        return !found.isEmpty();
    }

    boolean isEmpty() {
        return lags.isEmpty();
    }

    boolean isLive(Fanout.Route route) {
        return lags.isEmpty() || !lags.containsKey(Key.of(route));
    }

    boolean waits(Fanout.Route route) {
        Lag lag = lags.get(Key.of(route));
        return lag != null && unavailable.contains(lag.awaited);
    }

    /** The earliest position from which a subscriber can catch up now. */
    OptionalLong catchUpFrom() {
        return lags.values().stream()
                .filter(lag -> !unavailable.contains(lag.awaited))
                .mapToLong(Lag::next)
                .min();
    }

    boolean catchesUp(Fanout.Route route, long from) {
        Lag lag = lags.get(Key.of(route));
        return lag != null && catchesUp(lag, from);
    }

    private boolean catchesUp(Lag lag, long from) {
        return lag.next == from && !unavailable.contains(lag.awaited);
    }

    /** Records a round of catching up. Subscribers that have reached the live position are live again. */
    void caughtUp(long from, long next, long liveNext) {
        lags.values().removeIf(lag -> next >= liveNext && catchesUp(lag, from));
        lags.replaceAll((key, lag) -> catchesUp(lag, from) ? new Lag(next, lag.awaited) : lag);
    }

    /** The first message that any subscriber still needs. */
    long firstNeeded(long liveNext) {
        return lags.values().stream().mapToLong(Lag::next).reduce(liveNext, Math::min);
    }
}
