package io.sluice.node.cluster.fitness;

import io.sluice.node.cluster.fitness.Finding.Severity;
import io.sluice.node.cluster.peer.Probes;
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
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Nodes with their rules, and one busy tablet under a model of Raft, in simulated time. The first node is the one that
 * tests break: it wins every election that it can, and the balancer gives it the tablet whenever it may.
 */
final class SimulatedCluster {
    static final TabletId TABLET = new TabletId(1);
    private static final int STEP_MILLIS = 100;
    private static final int ELECTION_MILLIS = 1_500;
    private static final int STALL_MILLIS = 6_000;

    /** Two rounds of the balancer. */
    private static final int BALANCER_MILLIS = 4_000;

    /** What is lost from a caller to a callee, by their numbers from 1. */
    BiPredicate<Integer, Integer> losesCalls = (from, to) -> false;

    BiPredicate<Integer, Integer> losesEntries = (from, to) -> false;
    BiPredicate<Integer, Integer> losesHeartbeats = (from, to) -> false;

    /** Faults that no probe shows. */
    Predicate<Integer> commitsNothing = node -> false;

    Predicate<Integer> winsNothing = node -> false;

    /** The nodes whose clients must be served. */
    Predicate<Integer> hasClients = node -> node != 1;

    final List<Node> nodes;
    final List<Long> gapsMillis = new ArrayList<>();
    List<NodeId> voters;
    int changesOfLeader;
    int probes;

    private long nowMillis;
    private Optional<Node> leader;
    private long progressMillis;
    private long servedMillis;
    private long balancedMillis;

    final class Node {
        final int number;
        final NodeId id;
        final FitnessRule rule;
        boolean up = true;
        boolean diskLow;
        Optional<Finding> disk = Optional.empty();
        long logEnd;
        private final Map<Node, Report> reports = new HashMap<>();
        private final Map<Node, Long> heardMillis = new HashMap<>();
        private final Map<Runnable, Long> probeEnds = new HashMap<>();

        Node(int number) {
            this.number = number;
            this.id = new NodeId("n" + number);
            this.rule = new FitnessRule(id, Duration.ofMillis(900), () -> nowMillis);
        }

        private void step() {
            for (Runnable end : List.copyOf(probeEnds.keySet())) {
                if (probeEnds.getOrDefault(end, 0L) <= nowMillis) {
                    probeEnds.remove(end);
                    end.run();
                }
            }
            if ((nowMillis + (long) number * STEP_MILLIS) % FitnessRule.CHECK_MILLIS == 0) {
                check();
                nodes.stream()
                        .filter(other -> !other.equals(this))
                        .filter(other -> passes(losesCalls, this, other) || passes(losesHeartbeats, this, other))
                        .forEach(this::hear);
            }
        }

        private void hear(Node other) {
            Set<TabletId> led = other.leads() ? Set.of(TABLET) : Set.of();
            reports.put(other, new Report(other.severity(), other.rule.failedProbes(), led, other.diskLow, false));
            heardMillis.put(other, nowMillis);
        }

        private void check() {
            Map<NodeId, Report> fresh = new HashMap<>();
            Set<NodeId> silent = new TreeSet<>();
            reports.forEach((other, report) -> {
                if (nowMillis - heardMillis.getOrDefault(other, 0L) < 2_000) {
                    fresh.put(other.id, report);
                }
            });
            // A status travels with the forwarded calls, which go to the leader, or else with the heartbeats.
            nodes.stream()
                    .filter(other -> !passes(other.leads() ? losesCalls : losesHeartbeats, this, other))
                    .forEach(other -> silent.add(other.id));
            Optional<NodeId> known =
                    leader.filter(led -> passes(losesHeartbeats, led, this)).map(led -> led.id);
            List<FitnessRule.Replica> replicas =
                    voters.contains(id) ? List.of(new FitnessRule.Replica(TABLET, voters, known)) : List.of();
            List<NodeId> members = nodes.stream().map(node -> node.id).toList();
            rule.check(new FitnessRule.Observations(members, fresh, silent, disk, replicas))
                    .forEach(this::perform);
        }

        private void perform(FitnessRule.Action action) {
            if (action instanceof FitnessRule.Probe probe) {
                probes++;
                Outcome outcome = outcomeOf(probe);
                long millis = outcome == Outcome.ANSWERED ? 0 : Probes.TIMEOUT_MILLIS;
                probeEnds.put(() -> rule.probed(probe.node(), outcome), nowMillis + millis);
            } else if (action instanceof FitnessRule.Transfer transfer) {
                transferTo(node(transfer.successors().iterator().next()));
            } else {
                lead(Optional.empty());
            }
        }

        private Outcome outcomeOf(FitnessRule.Probe probe) {
            Node other = node(probe.node());
            if (!passes(losesCalls, this, other)) {
                return Outcome.CALL_FAILED;
            }
            return passes(losesHeartbeats, this, other) && (!probe.withEntries() || passes(losesEntries, this, other))
                    ? Outcome.ANSWERED
                    : Outcome.RAFT_FAILED;
        }

        boolean leads() {
            return leader.equals(Optional.of(this));
        }

        Severity severity() {
            return rule.finding().map(Finding::severity).orElse(Severity.NONE);
        }

        private boolean commits() {
            return !commitsNothing.test(number)
                    && isMajority(voter -> passes(losesEntries, this, voter) && !voter.diskHangs())
                    && !diskHangs();
        }

        private boolean diskHangs() {
            return disk.filter(Finding::cannotServe).isPresent();
        }

        private boolean wins() {
            return voters.contains(id)
                    && !diskHangs()
                    && !winsNothing.test(number)
                    && isMajority(voter -> passes(losesHeartbeats, this, voter) && voter.logEnd <= logEnd);
        }
    }

    SimulatedCluster(int size) {
        nodes = IntStream.rangeClosed(1, size).mapToObj(Node::new).toList();
        voters = nodes.stream().map(node -> node.id).toList();
        leader = Optional.of(node(1));
    }

    Node node(int number) {
        return nodes.get(number - 1);
    }

    private Node node(NodeId id) {
        return nodes.stream().filter(node -> node.id.equals(id)).findFirst().orElseThrow();
    }

    void heal() {
        losesCalls = (from, to) -> false;
        losesEntries = losesCalls;
        losesHeartbeats = losesCalls;
        commitsNothing = node -> false;
        nodes.forEach(node -> node.disk = Optional.empty());
    }

    void run(long millis) {
        for (long end = nowMillis + millis; nowMillis < end; ) {
            nowMillis += STEP_MILLIS;
            nodes.stream().filter(node -> node.up).forEach(Node::step);
            leader.ifPresentOrElse(this::replicate, this::elect);
            if (!mayTakeOver(node(1))) {
                balancedMillis = nowMillis;
            } else if (nowMillis - balancedMillis >= BALANCER_MILLIS) {
                balancedMillis = nowMillis;
                transferTo(node(1));
            }
            if (serves()) {
                if (nowMillis - servedMillis > STEP_MILLIS) {
                    gapsMillis.add(nowMillis - servedMillis);
                }
                servedMillis = nowMillis;
            }
        }
    }

    boolean serves() {
        return leader.filter(led -> led.commits()
                        && nodes.stream()
                                .filter(node -> node.up && hasClients.test(node.number))
                                .allMatch(node -> passes(losesCalls, node, led)))
                .isPresent();
    }

    List<Integer> unfit() {
        return nodes.stream()
                .filter(node -> node.up && node.severity() != Severity.NONE)
                .map(node -> node.number)
                .toList();
    }

    void lead(Optional<Node> next) {
        leader = next;
        changesOfLeader++;
        progressMillis = nowMillis;
        next.ifPresent(node -> node.logEnd = nowMillis);
    }

    private boolean mayTakeOver(Node node) {
        return leader.isPresent()
                && !node.leads()
                && node.rule.failedProbes().stream().noneMatch(other -> node(other).up)
                && node.severity() == Severity.NONE
                && nodes.stream().noneMatch(other -> other.rule.failedProbes().contains(node.id));
    }

    private void transferTo(Node next) {
        if (leader.filter(led -> led.commits() && passes(losesEntries, led, next))
                .isPresent()) {
            next.logEnd = nowMillis;
            lead(Optional.of(next).filter(Node::wins));
        }
    }

    private void replicate(Node led) {
        led.logEnd = nowMillis;
        nodes.stream().filter(node -> passes(losesEntries, led, node)).forEach(node -> node.logEnd = nowMillis);
        if (!isMajority(voter -> passes(losesHeartbeats, led, voter))) {
            lead(Optional.empty());
        } else if (led.commits()) {
            progressMillis = nowMillis;
        } else if (nowMillis - progressMillis >= STALL_MILLIS) {
            led.rule.stalled(TABLET, voters);
            lead(Optional.empty());
        }
    }

    private void elect() {
        if (nowMillis - progressMillis >= ELECTION_MILLIS) {
            nodes.stream()
                    .filter(node -> node.rule.mayStand(TABLET) && node.wins())
                    .findFirst()
                    .ifPresent(winner -> lead(Optional.of(winner)));
        }
    }

    private boolean isMajority(Predicate<Node> counts) {
        return voters.stream().map(this::node).filter(counts).count() > voters.size() / 2;
    }

    private static boolean passes(BiPredicate<Integer, Integer> loses, Node from, Node to) {
        return from.up && to.up && (from.equals(to) || !loses.test(from.number, to.number));
    }
}
