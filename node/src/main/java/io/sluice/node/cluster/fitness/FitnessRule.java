package io.sluice.node.cluster.fitness;

import io.sluice.node.cluster.fitness.Finding.Severity;
import io.sluice.node.cluster.peer.Probes.Outcome;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The rule for a node that is unfit to lead, whatever the cause: <b>it neither leads a tablet nor stands for election
 * while that tablet has a successor</b>, a voter that is better off and has a majority. Each node decides for itself,
 * because the others may be unable to call it.
 *
 * <p>No tablet stays without a leader for this. A successor is known only from fresh reports, so the node stands as
 * soon as they stop. If the successors elect nobody all the same, it stands after a while. It always votes.
 *
 * <p>Thread-safe; nothing here blocks.
 */
final class FitnessRule {
    /** How often {@link #check} must be called. */
    static final long CHECK_MILLIS = 500;

    /** A gap between two checks that only a pause of this process explains. */
    private static final long PAUSE_MILLIS = 3 * CHECK_MILLIS;

    /** A node that cannot serve gives a transfer this long, and then causes an election. */
    private static final long TRANSFER_MILLIS = 1_500;

    private static final long TRANSFER_RETRY_MILLIS = 4_000;

    /** How long the successors get to elect one of them: at least this, and so many election timeouts. */
    static final long ELECTION_MILLIS_MIN = 8_000;

    private static final int ELECTION_TIMEOUTS = 5;

    /** A node that had to step in keeps the tablet for this long before it tries the successors again. */
    static final long STEP_IN_MILLIS = 60_000;

    private final NodeId self;
    private final LongSupplier millisClock;
    private final long electionMillis;
    private final ProbeSchedule probes;
    private final Findings findings;

    /** The tablets that have a successor. Empty while this node is fit. */
    private final Map<TabletId, Succession> successions = new HashMap<>();

    /** Until when this node sits out the election after a stall, although the tablet has no successor. */
    private final Map<TabletId, Long> sitsOutUntilMillis = new HashMap<>();

    private ClusterView view;
    private long checkedMillis;

    /** Set by a stall, until the node is fit. Otherwise a probe could wait behind a follower's backlog. */
    private boolean probesEntries;

    /**
     * What a node sees at a check.
     *
     * @param members the nodes that vote
     * @param reports of the other nodes that were heard just now
     * @param silent the nodes whose status is late
     */
    record Observations(
            List<NodeId> members,
            Map<NodeId, Report> reports,
            Set<NodeId> silent,
            Optional<Finding> disk,
            List<Replica> replicas) {}

    /** A replica on this node. */
    record Replica(TabletId tablet, List<NodeId> voters, Optional<NodeId> leader) {}

    /** What the caller must do after a check. */
    sealed interface Action {}

    /** Must be followed by {@link #probed}. */
    record Probe(NodeId node, boolean withEntries) implements Action {}

    record Transfer(TabletId tablet, Set<NodeId> successors) implements Action {}

    record StepDown(TabletId tablet) implements Action {}

    /** The progress of leaving one tablet to its successors. */
    private static final class Succession {
        /** When the tablet was last known to have a leader. */
        private long ledMillis;

        /** When the running attempt to give it up began; empty if this node does not lead it. */
        private Optional<Long> transferMillis = Optional.empty();

        /** Until then this node steps in for successors that elected nobody. */
        private long stepsInUntilMillis;

        Succession(long nowMillis) {
            this.ledMillis = nowMillis;
            this.stepsInUntilMillis = nowMillis;
        }
    }

    FitnessRule(NodeId self, Duration electionTimeoutMax, LongSupplier millisClock) {
        this.self = self;
        this.millisClock = millisClock;
        this.electionMillis = Math.max(ELECTION_MILLIS_MIN, ELECTION_TIMEOUTS * electionTimeoutMax.toMillis());
        this.checkedMillis = millisClock.getAsLong();
        this.probes = new ProbeSchedule(checkedMillis);
        this.findings = new Findings(checkedMillis);
        this.view = new ClusterView(self, List.of(self), Set.of(), Map.of());
    }

    synchronized List<Action> check(Observations seen) {
        long nowMillis = millisClock.getAsLong();
        if (nowMillis - checkedMillis >= PAUSE_MILLIS) {
            findings.restartTimers(nowMillis);
        }
        checkedMillis = nowMillis;
        Set<NodeId> disconnectedBefore = view.disconnected();
        view = new ClusterView(self, seen.members(), probes.failed(), seen.reports());
        findings.update(nowMillis, view.finding(), seen.disk());
        probesEntries = probesEntries && findings.concernsCommits();

        // When a connection breaks, this node's other connections tell which end is at fault.
        boolean probesAll = findings.isStalled() || !disconnectedBefore.containsAll(view.disconnected());
        List<Action> actions = new ArrayList<>(dueProbes(nowMillis, seen, probesAll));
        Optional<Finding> finding = findings.worst();
        Set<TabletId> withSuccessor = new TreeSet<>();
        for (Replica replica : finding.isPresent() ? seen.replicas() : List.<Replica>of()) {
            Severity severity = view.severityFor(replica.voters(), finding.orElseThrow());
            Set<NodeId> successors = view.successors(replica.voters(), severity);
            if (!successors.isEmpty()) {
                withSuccessor.add(replica.tablet());
                boolean diskHangs = seen.disk().filter(Finding::cannotServe).isPresent();
                leave(nowMillis, replica, severity, diskHangs, successors).ifPresent(actions::add);
            }
        }
        successions.keySet().retainAll(withSuccessor);
        sitsOutUntilMillis.values().removeIf(untilMillis -> nowMillis >= untilMillis);
        return actions;
    }

    private List<Probe> dueProbes(long nowMillis, Observations seen, boolean probesAll) {
        List<NodeId> others =
                seen.members().stream().filter(node -> !node.equals(self)).toList();
        Set<NodeId> suspects = view.suspects();
        suspects.addAll(probesAll ? others : seen.silent());
        return probes.begin(nowMillis, others, suspects).stream()
                .map(node -> new Probe(node, probesEntries))
                .toList();
    }

    /** The next step in leaving a tablet to its successors. */
    private Optional<Action> leave(
            long nowMillis, Replica replica, Severity severity, boolean diskHangs, Set<NodeId> successors) {
        Succession succession = successions.computeIfAbsent(replica.tablet(), tablet -> new Succession(nowMillis));
        if (replica.leader().isPresent() || view.isLedElsewhere(replica.tablet())) {
            succession.ledMillis = nowMillis;
        } else if (nowMillis - succession.ledMillis >= electionMillis) {
            succession.stepsInUntilMillis = nowMillis + STEP_IN_MILLIS;
        }
        if (view.isLedElsewhere(replica.tablet())) {
            succession.stepsInUntilMillis = nowMillis;
        }
        if (!replica.leader().equals(Optional.of(self)) || nowMillis < succession.stepsInUntilMillis) {
            succession.transferMillis = Optional.empty();
            return Optional.empty();
        }
        Optional<Long> triedForMillis = succession.transferMillis.map(began -> nowMillis - began);
        // A transfer begins with a write, and a step-down needs none.
        if (diskHangs || (severity == Severity.CANNOT_SERVE && triedForMillis.orElse(0L) >= TRANSFER_MILLIS)) {
            return Optional.of(new StepDown(replica.tablet()));
        }
        if (triedForMillis.orElse(TRANSFER_RETRY_MILLIS) < TRANSFER_RETRY_MILLIS) {
            return Optional.empty();
        }
        succession.transferMillis = Optional.of(nowMillis);
        return Optional.of(new Transfer(replica.tablet(), successors));
    }

    synchronized void probed(NodeId node, Outcome outcome) {
        probes.ended(node, outcome);
    }

    /**
     * Records that this node is about to step down, because a tablet commits nothing. That counts against it only if
     * the tablet has a successor; otherwise the cause may as well be a follower. If the others run but seem no better,
     * they still get one election, which this node would win with the entries that it could not commit.
     */
    synchronized void stalled(TabletId tablet, List<NodeId> voters) {
        long nowMillis = millisClock.getAsLong();
        if (!view.successors(voters, Severity.CANNOT_SERVE).isEmpty()) {
            findings.noteStall(nowMillis);
            probesEntries = true;
            successions.put(tablet, new Succession(nowMillis));
        } else if (view.isDispensable(voters)) {
            sitsOutUntilMillis.put(tablet, nowMillis + electionMillis / 2);
        }
    }

    synchronized boolean mayStand(TabletId tablet) {
        Succession succession = successions.get(tablet);
        long nowMillis = millisClock.getAsLong();
        if (nowMillis < sitsOutUntilMillis.getOrDefault(tablet, nowMillis)) {
            return false;
        }
        // Should the checks stop, what they found last must not keep this node out for ever.
        return succession == null
                || nowMillis < succession.stepsInUntilMillis
                || nowMillis - checkedMillis >= electionMillis;
    }

    /** Why this node is unfit to lead; empty if it is fit. */
    synchronized Optional<Finding> finding() {
        return findings.worst();
    }

    synchronized Set<NodeId> failedProbes() {
        return probes.failed();
    }

    /** Whether clients should call other nodes, because this one cannot forward their calls and others can. */
    synchronized boolean cannotForward() {
        return findings.concernsCommits() && view.isBetterToCallOthers(probes.with(Outcome.CALL_FAILED));
    }
}
