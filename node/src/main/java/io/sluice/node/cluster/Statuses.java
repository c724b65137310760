package io.sluice.node.cluster;

import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Conclusions from the statuses that nodes report. */
public final class Statuses {
    private Statuses() {}

    /** False if another node, or one of another cluster, has answered at a node's address. */
    static boolean isFrom(NodeId node, String clusterId, StatusResponse status) {
        return status.getNodeId().equals(node.value())
                && (!status.getFormed() || status.getClusterId().equals(clusterId));
    }

    /** Whether a member answers with the data directory that holds its votes. */
    public static boolean isRunning(PeerId peer, Map<NodeId, StatusResponse> statuses) {
        StatusResponse status = statuses.get(peer.node());
        return status != null && status.getFormed() && status.getIncarnation().equals(peer.incarnation());
    }

    /** The reports of the ready leaders, except those whose term another replica knows to be over. */
    public static SortedMap<TabletId, ReplicaReport> leaders(Map<NodeId, StatusResponse> statuses) {
        List<ReplicaReport> reports = statuses.values().stream()
                .flatMap(status -> status.getReplicasList().stream())
                .toList();
        Map<Integer, Long> terms =
                reports.stream().collect(Collectors.toMap(ReplicaReport::getTablet, ReplicaReport::getTerm, Math::max));
        SortedMap<TabletId, ReplicaReport> leaders = new TreeMap<>();
        for (ReplicaReport report : reports) {
            if (report.getReady()
                    && report.getRole().equals("LEADER")
                    && report.getTerm() == terms.getOrDefault(report.getTablet(), 0L)) {
                leaders.put(new TabletId(report.getTablet()), report);
            }
        }
        return leaders;
    }

    /** Why a node is unfit to lead; empty if it is fit. An earlier release knows only slow disks. */
    public static String unfitToLead(StatusResponse status) {
        return status.hasFitness() || status.getSlowDisk().isEmpty()
                ? status.getFitness().getReason()
                : "its disk is slow: " + status.getSlowDisk();
    }

    /** An unfit node tells earlier releases that it warms up, although it does not. */
    public static boolean warmsUp(StatusResponse status) {
        return status.getWarmingUp() && unfitToLead(status).isEmpty();
    }

    /** Names the nodes whose release shares no Raft traffic with this one, and says what to do. */
    public static Optional<String> tooOld(Map<NodeId, StatusResponse> statuses) {
        List<NodeId> older = statuses.entrySet().stream()
                .filter(node -> node.getValue().getFormat() < Format.LOWEST_SERVED)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return older.isEmpty()
                ? Optional.empty()
                : Optional.of("the release on " + older + " is too old for a rolling upgrade:"
                        + " stop all nodes, then start all with the new release");
    }

    /** Whether more than half of these voters run. */
    public static boolean hasMajority(List<PeerId> voters, Map<NodeId, StatusResponse> statuses) {
        return 2 * voters.stream().filter(voter -> isRunning(voter, statuses)).count() > voters.size();
    }
}
