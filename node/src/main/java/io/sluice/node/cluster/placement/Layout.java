package io.sluice.node.cluster.placement;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A placement together with the nodes: what each will hold once the running moves end, and what more fits. Pure. */
record Layout(Placement placement, List<NodeView> nodes) {
    /** A copy leaves a tenth of the disk free, but no more than this, unless the node's own minimum is larger. */
    private static final long RESERVE_BYTES_MAX = 1L << 30;

    Layout with(ReplicaSet set) {
        return new Layout(placement.with(set), nodes);
    }

    /** As it will be when a move has ended, and the giver has deleted its replica. */
    Layout after(ReplicaSet move) {
        return new Layout(
                placement.with(move.completed(move.planned())),
                nodes.stream()
                        .map(node -> node.isRunning() ? node.after(move, bytes(move)) : node)
                        .toList());
    }

    NodeView node(PeerId peer) {
        return nodes.stream()
                .filter(node -> node.peer().equals(peer))
                .findFirst()
                .orElseGet(() -> NodeView.absent(peer, NodeView.Health.DEAD, true));
    }

    int stayingNodes() {
        return (int) nodes.stream().filter(node -> !node.leaving()).count();
    }

    int wantedReplicas() {
        return placement.replicas() == Placement.EVERY_NODE
                ? stayingNodes()
                : Math.min(placement.replicas(), stayingNodes());
    }

    long runningAmong(List<PeerId> peers) {
        return peers.stream().filter(peer -> node(peer).isRunning()).count();
    }

    boolean hasMajority(List<PeerId> voters) {
        return 2 * runningAmong(voters) > voters.size();
    }

    /** Voters on dead or leaving nodes do not count. */
    boolean lacksReplica(ReplicaSet set) {
        return set.voters().stream().filter(peer -> !node(peer).mustBeEmptied()).count() < wantedReplicas();
    }

    long bytes(ReplicaSet set) {
        return set.voters().stream()
                .mapToLong(peer -> node(peer).held().getOrDefault(set.tablet(), 0L))
                .max()
                .orElse(0);
    }

    List<ReplicaSet> plannedOn(NodeView node) {
        return placement.sets().stream()
                .filter(set -> set.planned().contains(node.peer()))
                .toList();
    }

    int count(NodeView node) {
        return plannedOn(node).size();
    }

    /** False while a node has yet to create or delete a replica, so that its figures are about to change. */
    boolean holdsWhatIsPlanned(NodeView node) {
        return placement.sets().stream()
                .allMatch(set ->
                        set.planned().contains(node.peer()) == node.held().containsKey(set.tablet()));
    }

    boolean isReceiving(PeerId peer) {
        return placement.sets().stream().anyMatch(set -> set.incoming().equals(Optional.of(peer)));
    }

    /** The share of its disk that a node will use, with so many bytes more. */
    double diskShare(NodeView node, long moreBytes) {
        return 1
                - (double) (freeBytes(node) - moreBytes)
                        / Math.max(1, node.disk().bytes());
    }

    private long freeBytes(NodeView node) {
        return node.disk().freeBytes()
                - plannedOn(node).stream()
                        .mapToLong(set -> Math.max(0, bytes(set) - node.held().getOrDefault(set.tablet(), 0L)))
                        .sum();
    }

    /** The pairs of voters that share a zone. */
    int zoneOverlap(List<PeerId> voters) {
        List<String> zones =
                voters.stream().map(peer -> node(peer).failureDomain()).toList();
        return zones.stream()
                        .mapToInt(zone -> Collections.frequency(zones, zone) - 1)
                        .sum()
                / 2;
    }

    /** The nodes that can take one more replica: best for the zones first, then the emptiest. */
    Stream<NodeView> receivers(ReplicaSet set) {
        return outsiders(set)
                .filter(node -> obstacle(node, set).isEmpty())
                .sorted(Comparator.<NodeView>comparingInt(
                                node -> zoneOverlap(set.adding(node.peer()).target()))
                        .thenComparingInt(this::count)
                        .thenComparing(node -> isReceiving(node.peer())));
    }

    /** Why there are no {@link #receivers}. */
    String obstacles(ReplicaSet set) {
        List<String> all =
                outsiders(set).flatMap(node -> obstacle(node, set).stream()).toList();
        return all.isEmpty() ? "there is no other node" : String.join(", ", all);
    }

    /** Why a node cannot take a replica. */
    Optional<String> obstacle(NodeView node, ReplicaSet set) {
        NodeId name = node.peer().node();
        if (!node.isRunning() || node.leaving()) {
            return Optional.of(name + (node.leaving() ? " is leaving" : " does not answer"));
        }
        if (count(node) + 1 >= node.replicasMax()) {
            return Optional.of(memoryLimit(node));
        }
        return node.disk().low() || !hasRoom(node, bytes(set))
                ? Optional.of("the disk of " + name + " has no room")
                : Optional.empty();
    }

    boolean hasRoom(NodeView node, long bytes) {
        long reserve = Math.min(RESERVE_BYTES_MAX, node.disk().bytes() / 10);
        return freeBytes(node) >= bytes + Math.max(reserve, node.disk().freeBytesMin());
    }

    static String memoryLimit(NodeView node) {
        return "the memory of " + node.peer().node() + " allows only " + node.replicasMax() + " replicas";
    }

    private Stream<NodeView> outsiders(ReplicaSet set) {
        return nodes.stream().filter(node -> !set.includes(node.peer()));
    }
}
