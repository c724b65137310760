package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.EveryOperation;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.HoldingSession;
import io.sluice.cluster.harness.Redrive;
import io.sluice.cluster.harness.Workload;
import io.sluice.cluster.harness.WorkloadPlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjIntConsumer;

/** Loads on queues. {@link FaultRun} checks the history of each. */
final class QueueLoads {
    private QueueLoads() {}

    static void standard(Outage outage) throws Exception {
        serve(outage, "standard", WorkloadPlan.unruly(1));
    }

    static void fifo(Outage outage) throws Exception {
        serve(outage, "ordered", WorkloadPlan.fifo(1));
    }

    static void fair(Outage outage) throws Exception {
        serve(outage, "fair", WorkloadPlan.fair(3));
    }

    /** While a majority is left, the queue must serve before the fault is repaired. */
    private static void serve(Outage outage, String queue, WorkloadPlan plan) throws Exception {
        eachRound(outage, queue, plan, (load, round) -> {
            outage.begin();
            if (outage.fault().leavesMajority()) {
                load.runFor(outage.fault().lastsAtLeast(round));
                load.awaitEveryOperation();
            }
            if (outage.fault() == Fault.KILL_LEADER) {
                assertThat(outage.cluster().leaderOf(load.queueUrl())).isNotSameAs(outage.victim());
            }
        });
    }

    static void attempts(Outage outage) throws Exception {
        eachRound(outage, "attempts", WorkloadPlan.repeating(5), (load, round) -> outage.begin());
    }

    /** Sessions that hold batches die before the fault, with the leader, and after it. */
    static void batches(Outage outage) throws Exception {
        eachRound(outage, "batches", WorkloadPlan.releasing(7), (load, round) -> {
            outage.awaitOthers();
            List<HoldingSession> sessions =
                    HoldingSession.withBatches(load, outage.survivor(), outage.survivor(), outage.victim());
            try (HoldingSession before = sessions.get(0);
                    HoldingSession after = sessions.get(1);
                    HoldingSession atLeader = sessions.get(2)) {
                outage.begin(before::die);
                after.die();
                if (outage.fault() == Fault.PAUSE_LEADER) {
                    outage.end(); // its connection outlasts the pause
                }
                atLeader.die();
            }
        });
    }

    /** A queue may be purged once a minute, so only the first round has a purge. */
    static void purge(Outage outage, boolean fifo) throws Exception {
        WorkloadPlan plan = fifo ? WorkloadPlan.stockedFifo(3) : WorkloadPlan.stocked(4);
        eachRound(outage, "purged", plan, (load, round) -> {
            outage.begin(round == 0 ? load::beginToPurge : () -> {});
            await("an acknowledged purge")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> load.history().purges() == 1);
        });
    }

    private static void eachRound(Outage outage, String queue, WorkloadPlan plan, ObjIntConsumer<Workload> meetFault)
            throws Exception {
        String name = outage.name(queue) + (plan.fifo() ? ".fifo" : "");
        WorkloadPlan shared = plan.withSendsPerSecond(Load.shareOf(plan.sendsPerSecond(), outage));
        new FaultRun(outage.cluster(), name, shared).runBesideOthers(load -> {
            for (int round = 0; round < outage.rounds(); round++) {
                if (round > 0) {
                    FaultRun.awaitProgress(load);
                }
                meetFault.accept(load, round);
                outage.end();
            }
        });
    }

    /** Needs two rounds: messages become dead letters in the first, and are moved back in the second. */
    static void deadLetters(Outage outage) {
        Cluster cluster = outage.cluster();
        try (Redrive standard = new Redrive(cluster, cluster.endpoints(), outage.name("redriven"), false);
                Redrive fifo = new Redrive(cluster, cluster.endpoints(), outage.name("redriven"), true)) {
            List<Redrive> both = List.of(standard, fifo);
            both.forEach(Redrive::send);

            outage.begin(() -> both.forEach(Redrive::beginToFail));
            outage.end();
            both.forEach(Redrive::awaitAllDead);

            outage.begin(() -> both.forEach(Redrive::beginToMove));
            outage.end();
            both.forEach(Redrive::awaitAllBack);

            assertThat(both).flatMap(Redrive::count).isEmpty();
        }
    }

    /** The victim leads the catalog too. */
    static void everyOperation(Outage outage) {
        try (EveryOperation every = EveryOperation.start(outage.cluster(), outage.name("every"))) {
            AtomicLong fromNanos = new AtomicLong();
            outage.begin(() -> fromNanos.set(System.nanoTime()));
            every.awaitEveryOperation();
            Map<String, Duration> stalls = every.longestStalls(fromNanos.get(), System.nanoTime());
            System.out.println("longest stalls without the catalog's leader: " + stalls);

            assertThat(outage.cluster().catalogLeader()).isNotSameAs(outage.victim());
        }
    }
}
