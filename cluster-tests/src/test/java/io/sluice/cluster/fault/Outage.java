package io.sluice.cluster.fault;

import io.sluice.cluster.fault.Rounds.Step;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.NodeProcess;

/** What one {@link Check} sees of the fault that it shares with the others. For that check's thread only. */
public final class Outage {
    private final Rounds rounds;
    private final String scenario;
    private final int checks;
    private int phase;

    Outage(Rounds rounds, String scenario, int checks) {
        this.rounds = rounds;
        this.scenario = scenario;
        this.checks = checks;
    }

    public Cluster cluster() {
        return rounds.cluster();
    }

    /** The node that the fault hits in this round. */
    public NodeProcess victim() {
        return rounds.victim();
    }

    /** A node that only the faults of all nodes hit. */
    public NodeProcess survivor() {
        return rounds.survivor();
    }

    /** Returns when all checks are prepared. Call it before work that must not wait long for the fault. */
    public void awaitOthers() {
        advanceTo(Step.GET_READY);
    }

    /** Returns when all checks are ready and the fault is made. */
    public void begin() {
        begin(() -> {});
    }

    /** The same, and runs something short right before the fault, so that the two race. */
    public void begin(Runnable lastMoment) {
        advanceTo(Step.LAST_MOMENT);
        lastMoment.run();
        advanceTo(Step.OUTAGE);
    }

    /** Returns when no check needs the fault any more and the cluster is whole. A check may also just end. */
    public void end() {
        advanceTo(Step.PREPARE);
    }

    Fault fault() {
        return rounds.fault();
    }

    /** How often the fault is made. */
    int rounds() {
        return rounds.count();
    }

    /** How many checks share the machine. */
    int checks() {
        return checks;
    }

    /** A name for a resource of a check that runs in several scenarios. */
    String name(String suffix) {
        return scenario + "-" + suffix;
    }

    boolean hasBegun() {
        return phase >= Step.values().length - 1;
    }

    private void advanceTo(Step step) {
        while (Step.of(phase) != step) {
            rounds.arriveAndAwaitAdvance();
            phase++;
            if (rounds.isTerminated()) {
                throw new IllegalStateException(
                        "the scenario has ended early", rounds.failure().orElse(null));
            }
        }
    }
}
