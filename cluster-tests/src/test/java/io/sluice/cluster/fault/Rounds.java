package io.sluice.cluster.fault;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Leaders;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.StopSignal;
import java.util.Optional;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the checks of a scenario in step, and makes and repairs the fault between their steps. A step ends when every
 * check has finished it or has ended.
 */
final class Rounds extends Phaser {
    enum Step {
        /** The checks take as long as they need. Then the leaders are put in their places. */
        PREPARE,
        /** They begin what lasts only for some seconds. */
        GET_READY,
        /** They begin what races with the fault. Then it is made. */
        LAST_MOMENT,
        /** They look at the broken cluster. Then it is repaired. */
        OUTAGE;

        static Step of(int phase) {
            return values()[phase % values().length];
        }
    }

    private final Cluster cluster;
    private final Fault fault;
    private final int count;
    private final long beganNanos = System.nanoTime();
    private final AtomicInteger round = new AtomicInteger();
    private volatile long brokenNanos;
    private volatile @Nullable Throwable failure;

    Rounds(Cluster cluster, Fault fault, int count, int checks) {
        super(checks);
        this.cluster = cluster;
        this.fault = fault;
        this.count = count;
    }

    Cluster cluster() {
        return cluster;
    }

    Fault fault() {
        return fault;
    }

    int count() {
        return count;
    }

    NodeProcess victim() {
        return node(fault.hitsEveryLeader() ? 0 : round.get());
    }

    NodeProcess survivor() {
        return node(fault.hitsEveryLeader() ? 2 : round.get() + 2);
    }

    private NodeProcess node(int index) {
        return cluster.nodes().get(index % cluster.nodes().size());
    }

    /** Why the fault could not be made or repaired. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Tells where the time of a scenario goes. */
    void log(String event) {
        System.out.printf("%s %5.1f s  %s%n", fault, (System.nanoTime() - beganNanos) / 1e9, event);
    }

    /** The other nodes are drained, or the balancer would take leaders from the victim while the checks prepare. */
    void placeLeaders() {
        if (fault.hitsEveryLeader()) {
            Leaders.gather(cluster, victim());
            drainOthers(true);
        } else {
            Leaders.spread(cluster);
        }
    }

    private void drainOthers(boolean drained) {
        if (fault.hitsEveryLeader()) {
            cluster.nodes().stream()
                    .filter(node -> node != victim())
                    .forEach(node -> Leaders.drain(cluster, node, drained));
        }
    }

    @Override
    protected boolean onAdvance(int phase, int checksLeft) {
        try {
            if (Step.of(phase) == Step.OUTAGE) {
                repair();
            } else if (checksLeft > 0) {
                approachFault(Step.of(phase));
            } else if (round.get() < count) {
                drainOthers(false);
            }
            return checksLeft == 0;
        } catch (RuntimeException | AssertionError e) {
            failure = e;
            return true;
        }
    }

    private void approachFault(Step finished) {
        if (finished == Step.PREPARE) {
            placeLeaders();
        } else if (finished == Step.GET_READY) {
            drainOthers(false);
        } else {
            fault.make(cluster, victim(), survivor());
            brokenNanos = System.nanoTime();
            log("the fault is made");
        }
    }

    private void repair() {
        new StopSignal().within(fault.lastsAtLeast(round.get()).minusNanos(System.nanoTime() - brokenNanos));
        fault.repair(cluster, victim());
        round.incrementAndGet();
        log("the cluster is whole");
    }
}
