package io.sluice.node.cluster.fitness;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.cluster.disk.SlowDiskWatch;
import io.sluice.node.cluster.fitness.Finding.Severity;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.Probes;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.HostedTablet;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.api.ContextThreads;
import io.sluice.node.raft.api.LeaderFitness;
import io.sluice.node.raft.transport.Traffic;
import io.sluice.peer.v1.Fitness;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link FitnessRule} of a node: gathers what it needs, does what it decides, and reports its verdict. The
 * checks have a thread of their own, because any other periodic work may be waiting for the disk.
 */
public final class FitnessWatch implements LeaderFitness, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FitnessWatch.class);

    /** A node whose status is older is probed, and asked another way. Statuses come about twice a second. */
    private static final long LATE_MILLIS = 1_000;

    /** An older report is ignored. When a leader dies, an unfit node stays out of the election for this long. */
    private static final long FRESH_MILLIS = 2_000;

    private static final int CHECKS_PER_SECOND = (int) (1_000 / FitnessRule.CHECK_MILLIS);

    private final ScheduledExecutorService checking =
            Executors.newSingleThreadScheduledExecutor(new ContextThreads("fitness-check"));
    private final Members members;
    private final SlowDiskWatch disk;
    private final LongSupplier millisClock;
    private final FitnessRule rule;
    private final Map<NodeId, BriefStatus> briefStatuses = new ConcurrentHashMap<>();
    private final Set<NodeId> asking = ConcurrentHashMap.newKeySet();

    private volatile Set<NodeId> unfitNodes = Set.of();
    private volatile boolean hasOlderPeer;

    // For the thread of the checks.
    private long checks;
    private Severity logged = Severity.NONE;

    private record BriefStatus(StatusResponse status, long heardMillis) {}

    /** @param disk is closed with this */
    public FitnessWatch(Members members, SlowDiskWatch disk, Duration electionTimeoutMax, LongSupplier nanoClock) {
        this.members = members;
        this.disk = disk;
        this.millisClock = () -> TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong());
        this.rule = new FitnessRule(members.self(), electionTimeoutMax, millisClock);
    }

    /** Registers the gauges and begins the checks. */
    public void start(Reachability reachability, Probes probes, RaftHost host, MeterRegistry meters) {
        disk.measure(meters);
        Gauge.builder("sluice.node.unfit", rule, each -> each.finding().isPresent() ? 1 : 0)
                .description("1 while this node leads only where no other can, because of its network or its disk")
                .register(meters);
        host.follow(this);
        Runnable check = () -> {
            try {
                check(reachability, probes, host);
            } catch (RuntimeException e) {
                LOG.warn("cannot check whether this node is fit to lead, will retry", e);
            }
        };
        var unused = checking.scheduleWithFixedDelay(check, 0, FitnessRule.CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void check(Reachability reachability, Probes probes, RaftHost host) {
        Map<NodeId, StatusResponse> statuses = reachability.statuses();
        hasOlderPeer = statuses.values().stream().anyMatch(status -> !status.hasFitness());
        if (members.others().isEmpty()) {
            disk.forget();
        } else if (checks++ % CHECKS_PER_SECOND == 0) {
            disk.check(statuses.values());
        }
        Set<NodeId> silent = new TreeSet<>(members.others());
        silent.removeAll(reachability.heardWithin(LATE_MILLIS));
        silent.stream().filter(asking::add).forEach(node -> askBriefly(node, probes));

        Map<NodeId, Report> reports = reports(statuses, reachability.heardWithin(FRESH_MILLIS), silent);
        Set<NodeId> unfit = new TreeSet<>(rule.failedProbes());
        reports.forEach((node, report) -> {
            if (report.severity() != Severity.NONE) {
                unfit.add(node);
            }
        });
        unfitNodes = unfit;
        rule.check(new FitnessRule.Observations(members.voters(), reports, silent, diskFinding(), replicas(host)))
                .forEach(action -> perform(action, silent, probes, host));
        logChange();
    }

    private void askBriefly(NodeId node, Probes probes) {
        var unused = probes.askBriefly(node).whenComplete((status, failure) -> {
            if (failure == null) {
                briefStatuses.put(node, new BriefStatus(status, millisClock.getAsLong()));
            }
            asking.remove(node);
        });
    }

    private Map<NodeId, Report> reports(Map<NodeId, StatusResponse> statuses, Set<NodeId> fresh, Set<NodeId> silent) {
        Map<NodeId, StatusResponse> latest = new TreeMap<>(statuses);
        latest.keySet().retainAll(fresh);
        briefStatuses.values().removeIf(brief -> millisClock.getAsLong() - brief.heardMillis >= FRESH_MILLIS);
        briefStatuses.forEach((node, brief) -> {
            if (silent.contains(node)) {
                latest.put(node, brief.status);
            }
        });
        List<NodeId> voters = members.voters();
        Map<NodeId, Report> reports = new TreeMap<>();
        latest.forEach((node, status) -> reports.put(node, Report.of(status, voters)));
        return reports;
    }

    private Optional<Finding> diskFinding() {
        Severity severity = disk.hangs() ? Severity.CANNOT_SERVE : Severity.SLOW_DISK;
        return disk.reason().map(slow -> new Finding(severity, "its disk is slow: " + slow));
    }

    private static List<FitnessRule.Replica> replicas(RaftHost host) {
        return host.held().stream()
                .flatMap(tablet -> host
                        .hosted(tablet)
                        .map(replica -> new FitnessRule.Replica(tablet, replica.votingNodes(), host.leaderOf(tablet)))
                        .stream())
                .toList();
    }

    private void perform(FitnessRule.Action action, Set<NodeId> silent, Probes probes, RaftHost host) {
        if (action instanceof FitnessRule.Probe probe) {
            if (silent.contains(probe.node())) {
                probes.disconnect(probe.node()); // forwarded calls may be waiting for a new connection
            }
            var unused = probes.probe(probe.node(), connectionsToTest(probe))
                    .thenAccept(outcome -> rule.probed(probe.node(), outcome));
        } else if (action instanceof FitnessRule.Transfer transfer) {
            host.transferToOneOf(transfer.tablet(), transfer.successors());
        } else if (action instanceof FitnessRule.StepDown stepDown) {
            host.hosted(stepDown.tablet()).ifPresent(FitnessWatch::stepDown);
        }
    }

    private static Set<Traffic> connectionsToTest(FitnessRule.Probe probe) {
        return probe.withEntries() ? Set.of(Traffic.CONTROL, Traffic.ENTRIES) : Set.of(Traffic.CONTROL);
    }

    private static void stepDown(HostedTablet replica) {
        try {
            replica.stepDownAsUnfit();
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot give up a leadership, will retry: {}", e.toString());
        }
    }

    private void logChange() {
        Optional<Finding> finding = rule.finding();
        Severity severity = finding.map(Finding::severity).orElse(Severity.NONE);
        if (severity != logged) {
            logged = severity;
            finding.ifPresentOrElse(
                    found -> LOG.warn("this node is unfit to lead, because {}", found.reason()),
                    () -> LOG.info("this node is fit to lead again"));
        }
    }

    @Override
    public boolean mayStand(TabletId tablet) {
        return rule.mayStand(tablet);
    }

    @Override
    public Set<NodeId> unfitNodes() {
        return unfitNodes;
    }

    @Override
    public void stalled(TabletId tablet, List<NodeId> voters) {
        rule.stalled(tablet, voters);
    }

    /** Completes this node's status. */
    public void addTo(StatusResponse.Builder status) {
        disk.addTo(status);
        Fitness.Builder fitness = status.getFitnessBuilder();
        rule.failedProbes().forEach(node -> fitness.addFailedProbes(node.value()));
        rule.finding().ifPresent(finding -> {
            fitness.setImpairment(Report.impairmentOf(finding.severity())).setReason(finding.reason());
            // The balancer of an earlier release knows no fitness, but gives nothing to a node that warms up.
            status.setWarmingUp(status.getWarmingUp() || hasOlderPeer);
        });
    }

    /** For {@code /readyz}; empty if this node is fit. */
    public Optional<String> notice() {
        return rule.finding().map(finding -> "this node leads only where no other can, because " + finding.reason());
    }

    /** Why this node is not ready; empty if it can pass its clients' calls on, or no other node does better. */
    public Optional<String> obstacle() {
        return rule.cannotForward()
                ? Optional.of("this node cannot forward large calls to most other nodes")
                : Optional.empty();
    }

    @Override
    public void close() {
        checking.shutdownNow();
        disk.close();
    }
}
