package io.sluice.node.cluster.fitness;

import io.sluice.node.cluster.fitness.Finding.Severity;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What one node knows about the network at one moment. Two nodes are <em>connected</em> unless one of them reports that
 * its probe of the other has failed. A failed probe does not tell which end is at fault; the other connections do.
 */
final class ClusterView {
    private final NodeId self;
    private final Set<NodeId> ownFailedProbes;
    private final Map<NodeId, Report> reports;

    /** The members that run: those that report, and those that a reporting node can call. A dead one blames nobody. */
    private final List<NodeId> live;

    /** @param reports of the other nodes that were heard just now */
    ClusterView(NodeId self, List<NodeId> members, Set<NodeId> ownFailedProbes, Map<NodeId, Report> reports) {
        this.self = self;
        this.ownFailedProbes = Set.copyOf(ownFailedProbes);
        this.reports = Map.copyOf(reports);
        this.live = members.stream()
                .filter(node -> node.equals(self)
                        || reports.containsKey(node)
                        || reports.keySet().stream().anyMatch(witness -> !failsToCall(witness, node)))
                .toList();
    }

    /** What is wrong with this node's connections right now. */
    Optional<Finding> finding() {
        Severity severity = severityOfConnections(self);
        return severity == Severity.NONE
                ? Optional.empty()
                : Optional.of(new Finding(severity, describe(liveNodes(node -> !areConnected(self, node)))));
    }

    /** A broken connection with a node that has lost most of its connections is that node's fault. */
    private Severity severityOfConnections(NodeId node) {
        if (!live.contains(node)) {
            return Severity.NONE;
        }
        if (!isConnectedToMost(node, live)) {
            return Severity.CANNOT_SERVE;
        }
        return live.stream().anyMatch(other -> !areConnected(node, other) && isConnectedToMost(other, live))
                ? Severity.PARTLY_CONNECTED
                : Severity.NONE;
    }

    /** The nodes with which this one is not connected, dead ones included. */
    Set<NodeId> disconnected() {
        Set<NodeId> nodes = new TreeSet<>(ownFailedProbes);
        reports.keySet().stream().filter(node -> failsToCall(node, self)).forEach(nodes::add);
        return nodes;
    }

    /** The nodes with which this one is not connected, and those that a well connected node cannot call. */
    Set<NodeId> suspects() {
        Set<NodeId> suspects = disconnected();
        reports.forEach((node, report) -> {
            if (!report.failedProbes().isEmpty() && isConnectedToMost(node, live)) {
                suspects.addAll(report.failedProbes());
            }
        });
        return suspects;
    }

    /** How badly a finding affects one tablet: even a few broken connections can be those to its other voters. */
    Severity severityFor(List<NodeId> voters, Finding finding) {
        boolean needsBrokenConnection = voters.stream()
                                .filter(node -> live.contains(node) && areConnected(self, node))
                                .count()
                        <= voters.size() / 2
                && voters.stream().anyMatch(node -> live.contains(node) && !areConnected(self, node));
        return needsBrokenConnection ? Severity.CANNOT_SERVE : finding.severity();
    }

    /** The voters that would serve a tablet better than this node. */
    Set<NodeId> successors(List<NodeId> voters, Severity own) {
        Set<NodeId> successors = new TreeSet<>();
        reports.forEach((node, report) -> {
            // A node whose disk is low refuses sends, and would pass the leadership back.
            if (voters.contains(node)
                    && !report.syncOverdue()
                    && report.severity().isMilderThan(own)
                    && severityOfConnections(node).isMilderThan(own)
                    && (!report.diskLow() || own == Severity.CANNOT_SERVE)
                    && isConnectedToMost(node, voters, voter -> helpsToCommit(voter, own))) {
                successors.add(node);
            }
        });
        return successors;
    }

    /**
     * A leader that needs a follower which is as badly off as this node would wait for it just as long. A node that
     * cannot serve may be unable to hear a healthy follower, so it relies on the successor's probes of that one.
     */
    private boolean helpsToCommit(NodeId voter, Severity own) {
        Optional<Severity> severity = voter.equals(self)
                ? Optional.of(own)
                : Optional.ofNullable(reports.get(voter)).map(Report::severity);
        return severity.map(known -> known.isMilderThan(own) || known == Severity.PARTLY_CONNECTED)
                .orElse(own == Severity.CANNOT_SERVE);
    }

    /** Whether the other voters that report, and whose disks answer, are a majority. */
    boolean isDispensable(List<NodeId> voters) {
        long working = reports.entrySet().stream()
                .filter(report ->
                        voters.contains(report.getKey()) && !report.getValue().syncOverdue())
                .count();
        return working > voters.size() / 2;
    }

    boolean isLedElsewhere(TabletId tablet) {
        return reports.values().stream().anyMatch(report -> report.led().contains(tablet));
    }

    /** Whether these nodes are at least half of the live ones, and another node is well connected. */
    boolean isBetterToCallOthers(Set<NodeId> unreachable) {
        return 2 * liveNodes(unreachable::contains).size() >= live.size()
                && reports.keySet().stream().anyMatch(node -> isConnectedToMost(node, live));
    }

    private boolean isConnectedToMost(NodeId node, List<NodeId> among) {
        return isConnectedToMost(node, among, any -> true);
    }

    private boolean isConnectedToMost(NodeId node, List<NodeId> among, Predicate<NodeId> counts) {
        long connected = among.stream()
                .filter(other -> counts.test(other) && areConnected(node, other))
                .count();
        return connected > among.size() / 2;
    }

    private boolean areConnected(NodeId one, NodeId other) {
        return !failsToCall(one, other) && !failsToCall(other, one);
    }

    private boolean failsToCall(NodeId caller, NodeId callee) {
        if (caller.equals(self)) {
            return ownFailedProbes.contains(callee);
        }
        Report report = reports.get(caller);
        return report != null && report.failedProbes().contains(callee);
    }

    private List<NodeId> liveNodes(Predicate<NodeId> filter) {
        return live.stream().filter(filter).toList();
    }

    private String describe(List<NodeId> broken) {
        List<NodeId> notCalled =
                broken.stream().filter(ownFailedProbes::contains).toList();
        List<NodeId> notCalling =
                broken.stream().filter(node -> !notCalled.contains(node)).toList();
        String outbound = notCalled.isEmpty() ? "" : "to " + names(notCalled);
        String inbound = notCalling.isEmpty() ? "" : "from " + names(notCalling);
        return "probes " + outbound + (outbound.isEmpty() || inbound.isEmpty() ? "" : ", and ") + inbound
                + " fail, as with a firewall, a wrong MTU, or an overloaded line or machine";
    }

    private static String names(Collection<NodeId> nodes) {
        return nodes.stream().sorted().map(NodeId::value).collect(Collectors.joining(" and "));
    }
}
