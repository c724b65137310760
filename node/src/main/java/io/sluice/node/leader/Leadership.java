package io.sluice.node.leader;

import io.netty.util.Timer;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.LocalTablets;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.TabletListener;
import io.sluice.node.raft.api.Tablets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks which tablets this node leads, and starts and stops the leader's work with each term. */
public final class Leadership implements TabletListener, LocalTablets, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private final Supplier<Tablets> tablets;
    private final Supplier<CatalogCache> catalog;
    private final Supplier<Router> router;
    private final Timer timer;
    private final Executor executor;
    private final List<KindDuties> kinds;
    private final Map<TabletId, LedTablet> led = new ConcurrentHashMap<>();

    /**
     * Creates the listener.
     *
     * @param tablets supplied later, because the tablets report to this object
     * @param router supplied later, because it routes to this object; used only by led tablets
     * @param executor runs work that must not block the callback threads of the Raft layer
     */
    public Leadership(
            Supplier<Tablets> tablets,
            Supplier<CatalogCache> catalog,
            Supplier<Router> router,
            Timer timer,
            Executor executor,
            List<KindDuties> kinds) {
        this.kinds = List.copyOf(kinds);
        this.tablets = tablets;
        this.catalog = catalog;
        this.router = router;
        this.timer = timer;
        this.executor = executor;
    }

    @Override
    public void leaderReady(TabletId tablet, long term) {
        LedTablet begun = new LedTablet(new LeaderContext(tablet, term, tablets.get(), router, timer, executor), kinds);
        LedTablet former = led.put(tablet, begun);
        if (former != null) {
            former.end();
        }
        LOG.info("became leader of {} in term {}", tablet, term);
        // On another thread, because it reads the list of all resources. Effects that arrive meanwhile are newer than
        // what is read. A long-poll queue that gets an older level is corrected by the next effect or sweep.
        executor.execute(begun::begin);
    }

    @Override
    public void leaderLost(TabletId tablet) {
        LedTablet former = led.remove(tablet);
        if (former != null) {
            LOG.info("no longer leader of {} (term {})", tablet, former.term());
            executor.execute(former::end);
        }
    }

    @Override
    public void applied(TabletId tablet, List<Effect> effects, boolean leading) {
        LedTablet here = leading ? led.get(tablet) : null;
        for (Effect effect : effects) {
            if (here != null) {
                here.notice(effect);
            }
            for (KindDuties kind : kinds) {
                kind.applied(effect);
            }
            if (effect instanceof Effect.CatalogChanged changed) {
                catalog.get().invalidate(changed.names());
            }
        }
    }

    @Override
    public List<PiggybackedReceive> piggybackedReceives(TabletId tablet, List<Entry.Item> entry) {
        LedTablet here = led.get(tablet);
        return here == null ? List.of() : here.piggybackedReceives(entry);
    }

    @Override
    public void installed(TabletId tablet) {
        if (tablet.equals(TabletId.CATALOG)) {
            catalog.get().invalidate();
        }
    }

    @Override
    public boolean leads(TabletId tablet) {
        return led.containsKey(tablet) && tablets.get().leads(tablet);
    }

    @Override
    public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
        LedTablet here = led.get(tablet);
        return here == null ? CompletableFuture.failedFuture(notLeader(tablet)) : here.execute(call);
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query) {
        for (KindDuties kind : kinds) {
            Optional<CompletableFuture<Reply>> held = kind.hold(query, () -> answer(tablet, query));
            if (held.isPresent()) {
                return held.get();
            }
        }
        return answer(tablet, query);
    }

    private CompletableFuture<Reply> answer(TabletId tablet, Query query) {
        return led.containsKey(tablet)
                ? tablets.get().query(tablet, query)
                : CompletableFuture.failedFuture(notLeader(tablet));
    }

    /** A duty of a tablet; empty if this node does not lead it. */
    public <D extends Duty> Optional<D> duty(TabletId tablet, Class<D> type) {
        return Optional.ofNullable(led.get(tablet)).flatMap(here -> here.duty(type));
    }

    @Override
    public void close() {

        led.values().forEach(LedTablet::end);
        led.clear();
    }

    private ProposeFailure notLeader(TabletId tablet) {
        return ProposeFailure.notLeader(
                "this node does not lead " + tablet,
                Optional.ofNullable(tablets.get()).flatMap(t -> t.leaderOf(tablet)));
    }
}
