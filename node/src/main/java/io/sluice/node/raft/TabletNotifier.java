package io.sluice.node.raft;

import io.sluice.node.machine.Effect;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.TabletListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * Calls the listener for one tablet, in order and on the tablet's callback thread, whatever thread an event comes from.
 */
final class TabletNotifier {
    /**
     * Maximum number of effects that wait for the callback thread, from entries that this node did not propose; further
     * ones are dropped.
     */
    static final int EFFECTS_WAITING_MAX = 10_000;

    private static final long NO_TERM = -1;

    private final TabletId tablet;
    private final TabletListener listener;
    private final Executor channel;
    private final LongConsumer termStart;
    private final Map<Object, Effect> effects = new LinkedHashMap<>();
    private volatile boolean leading;

    /** Unlike {@link #leading}, set before the listener is told. */
    private volatile boolean elected;

    /** The term that this node has won, while it may propose entries in it; set on the callback thread. */
    private volatile long wonTerm = NO_TERM;

    /** Whether the listener was told that this node leads; accessed on the callback thread only. */
    private boolean announced;

    /** @param termStart is given each term that this node wins, and leads to {@link #ready} */
    TabletNotifier(TabletId tablet, TabletListener listener, Executor channel, LongConsumer termStart) {
        this.termStart = termStart;
        this.tablet = tablet;
        this.listener = listener;
        this.channel = channel;
    }

    boolean leading() {
        return leading;
    }

    /** Whether this node has won its term, even if it does not serve the tablet yet. */
    boolean proposes() {
        return wonTerm != NO_TERM;
    }

    boolean proposesIn(long term) {
        return wonTerm == term;
    }

    /** This node has won a term, and has applied all earlier entries. */
    void won(long term) {
        elected = true;
        channel.execute(() -> {
            wonTerm = term;
            termStart.accept(term);
        });
    }

    /** Begins to serve the tablet; called on the callback thread. */
    void ready(long term) {
        leading = true;
        announced = true;
        listener.leaderReady(tablet, term);
    }

    /** Clears the leadership immediately; the listener is told after the events that are already queued. */
    void lost(Runnable afterwards) {
        elected = false;
        leading = false;
        wonTerm = NO_TERM;
        channel.execute(() -> {
            leading = false;
            wonTerm = NO_TERM;
            if (announced) {
                announced = false;
                listener.leaderLost(tablet);
            }
            afterwards.run();
        });
    }

    void installed() {
        channel.execute(() -> listener.installed(tablet));
    }

    /** Reports an entry that this node proposed: first its effects, then its replies. */
    void applied(List<Effect> hints, Runnable replies) {
        channel.execute(() -> {
            tell(hints);
            replies.run();
        });
    }

    /**
     * Reports an entry that another node proposed. Effects that are still queued are merged and reported in one call.
     */
    void applied(List<Effect> hints) {
        if (hints.isEmpty() || (!elected && hints.stream().noneMatch(Effect::concernsFollowers))) {
            return;
        }
        boolean first;
        synchronized (effects) {
            first = effects.isEmpty();
            for (Effect hint : hints) {
                keep(hint);
            }
        }
        if (first) {
            channel.execute(() -> tell(takeEffects()));
        }
    }

    /** Only the latest level of a resource is kept. */
    private void keep(Effect hint) {
        Object about = hint instanceof Effect.Level level ? level.resource() : hint;
        effects.remove(about);
        if (effects.size() < EFFECTS_WAITING_MAX) {
            effects.put(about, hint);
        }
    }

    private List<Effect> takeEffects() {
        synchronized (effects) {
            List<Effect> taken = List.copyOf(effects.values());
            effects.clear();
            return taken;
        }
    }

    private void tell(List<Effect> hints) {
        if (!hints.isEmpty()) {
            listener.applied(tablet, hints, announced);
        }
    }
}
