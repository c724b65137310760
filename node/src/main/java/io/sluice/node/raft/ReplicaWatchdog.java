package io.sluice.node.raft;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ContextThreads;
import io.sluice.node.raft.log.LogEviction;
import io.sluice.node.raft.ratis.Elections;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Checks once a second what Ratis does not report: divisions that closed themselves, missing answers, stalled replicas,
 * due flushes and disk space.
 */
final class ReplicaWatchdog {
    private static final long PERIOD_MILLIS = 1_000;

    /** Pause before a leadership that no other node accepted is offered again. */
    private static final long OFFER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RaftServer server;
    private final Elections elections = new Elections();
    private final Collection<HostedTablet> tablets;
    private final Predicate<TabletId> mayLoseVote;
    private final Map<HostedTablet, SnapshotScheduler> duties = new ConcurrentHashMap<>();
    private final Map<HostedTablet, Long> offeredNanos = new ConcurrentHashMap<>();
    private final Function<HostedTablet, SnapshotScheduler> newDuty;
    private final FreeSpace space;
    private final Duration standstillMax;
    private final Consumer<HostedTablet> giveAway;
    private final BiConsumer<TabletId, List<NodeId>> stalled;
    private final Consumer<Throwable> fatal;
    private final ScheduledExecutorService clock =
            Executors.newScheduledThreadPool(2, new ContextThreads("raft-watch"));

    ReplicaWatchdog(
            RaftServer server,
            Collection<HostedTablet> tablets,
            Predicate<TabletId> mayLoseVote,
            Function<HostedTablet, SnapshotScheduler> newDuty,
            FreeSpace space,
            Duration standstillMax,
            Consumer<HostedTablet> giveAway,
            BiConsumer<TabletId, List<NodeId>> stalled,
            Consumer<Throwable> fatal) {
        this.server = server;
        this.tablets = tablets;
        this.mayLoseVote = mayLoseVote;
        this.newDuty = newDuty;
        this.space = space;
        this.standstillMax = standstillMax;
        this.giveAway = giveAway;
        this.stalled = stalled;
        this.fatal = fatal;
    }

    /** @param upkeep runs as often as the checks, and may block without delaying them */
    void start(ReplicaStore.Action upkeep) {
        for (Runnable task : List.<Runnable>of(this::checkNow, () -> guarded(upkeep))) {
            ScheduledFuture<?> unused =
                    clock.scheduleWithFixedDelay(task, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Checks all replicas once, on the caller's thread. An exception ends the node. */
    void checkNow() {
        guarded(() -> check(System.nanoTime()));
    }

    void stop() {
        clock.shutdownNow();
        try {
            clock.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void guarded(ReplicaStore.Action task) {
        try {
            task.run();
        } catch (Throwable thrown) {
            if (!clock.isShutdown()) {
                fatal.accept(new IllegalStateException("the replica watchdog failed", thrown));
            }
        }
    }

    private void check(long nowNanos) throws IOException {
        space.check();
        if (!server.getLifeCycleState().isRunning()) {
            report("the RaftServer is " + server.getLifeCycleState());
            return;
        }
        duties.keySet().removeIf(HostedTablet::isRetired);
        offeredNanos.keySet().removeIf(HostedTablet::isRetired);
        for (HostedTablet hosted : tablets) {
            try {
                check(hosted, nowNanos);
            } catch (IOException | RuntimeException e) {
                if (!isExcused(hosted)) {
                    throw e;
                }
            }
        }
    }

    private boolean isExcused(HostedTablet hosted) {
        return hosted.isRetired() || (hosted.isClosed() && mayLoseVote.test(hosted.tablet()));
    }

    private void check(HostedTablet hosted, long nowNanos) throws IOException {
        RaftServer.Division division = hosted.stateMachine().division();
        if (division == null) {
            return;
        }
        LifeCycle.State state = division.getInfo().getLifeCycleState();
        if (isExcused(hosted)) {
            return;
        }
        if (state.isClosingOrClosed() || state == LifeCycle.State.EXCEPTION) {
            report("the replica of " + hosted.tablet() + " is " + state);
            return;
        }
        hosted.installer().installIfUnclaimed(division, nowNanos);
        if (state == LifeCycle.State.RUNNING) {
            hosted.checkForStandstill(division, voters -> stalled.accept(hosted.tablet(), voters));
        }
        if (state == LifeCycle.State.RUNNING || elections.isWaiting(division)) {
            LogEviction.run(division, hosted.stateMachine().applied().index());
        }
        elections.startIfVoter(division);
        elections.endFailedCandidacy(division);
        if (hosted.standstill().stuckChecks() * PERIOD_MILLIS >= standstillMax.toMillis()) {
            report("the replica of " + hosted.tablet() + " has applied nothing for " + standstillMax.toSeconds()
                    + " s, although there are entries to apply after "
                    + hosted.stateMachine().applied());
            return;
        }
        hosted.reconcile();
        hosted.proposer().expire(nowNanos);
        duties.computeIfAbsent(hosted, newDuty).check(nowNanos);
        if (space.isLow()
                && space.fullMajority(hosted::votingNodes).isEmpty()
                && hosted.leads()
                && nowNanos - offeredNanos.getOrDefault(hosted, nowNanos - OFFER_NANOS) >= OFFER_NANOS) {
            offeredNanos.put(hosted, nowNanos);
            giveAway.accept(hosted);
        }
    }

    private void report(String what) {
        if (!clock.isShutdown()) {
            fatal.accept(new IllegalStateException(what));
        }
    }
}
