package io.sluice.node.cluster.peer;

import io.sluice.node.model.Invariant;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.api.RaftPeers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The members of the cluster as far as this node knows them, and where it reaches them. They come from the
 * configuration file until the first change, and from the catalog after it. Thread-safe.
 */
public final class Members {
    private final NodeId self;
    private final Map<NodeId, NodeAddress> configured;

    /** The addresses in use. Those of former members stay, for calls that are still on their way. */
    private final Map<NodeId, NodeAddress> addresses = new ConcurrentHashMap<>();

    private volatile Membership membership;
    private volatile PeerId peer;
    private volatile List<NodeAddress> applicants = List.of();

    /** @param self must be one of {@code configured} */
    public Members(NodeId self, List<NodeAddress> configured) {
        this.self = self;
        this.peer = new PeerId(self, "");
        this.membership = Membership.of(0, configured.stream().map(ClusterMember::founding));
        configured.forEach(this::reachAt);
        this.configured = Map.copyOf(addresses);
        Invariant.check(addresses.containsKey(self), "the members include this node");
    }

    public NodeId self() {
        return self;
    }

    public PeerId peer() {
        return peer;
    }

    public Membership membership() {
        return membership;
    }

    /** All nodes, ordered by id. */
    public List<NodeId> all() {
        return membership.members().stream().map(ClusterMember::node).toList();
    }

    /** All nodes except this one, ordered by id. */
    public List<NodeId> others() {
        return all().stream().filter(node -> !node.equals(self)).toList();
    }

    /** The nodes that vote, as of the last completed change. */
    public List<NodeId> voters() {
        return membership.voters().stream().map(PeerId::node).toList();
    }

    /** Whether this node is a member in that state. */
    public boolean is(MemberState state) {
        return membership.stateOf(peer).equals(Optional.of(state));
    }

    /** Whether this node was removed, or replaced by one with another data directory. */
    public boolean isRemoved() {
        return membership.stateOf(peer).isEmpty();
    }

    public boolean hasAddress(NodeId node) {
        return addresses.containsKey(node);
    }

    /** Where a node is reached. This node is always where its configuration says. */
    public NodeAddress address(NodeId node) {
        NodeAddress address = addresses.get(node);
        if (address == null) {
            throw new IllegalArgumentException("node " + node + " is not among the members " + all());
        }
        return address;
    }

    /** Where a member may be: at the address in use, at the catalog's, or at the configured one. */
    public List<NodeAddress> candidates(ClusterMember member) {
        return Stream.of(
                        address(member.node()),
                        member.address(),
                        configured.getOrDefault(member.node(), member.address()))
                .distinct()
                .toList();
    }

    /** Names the nodes that are about to be added, so that this one can ask them for their status over TLS. */
    public void setApplicants(List<NodeAddress> addresses) {
        applicants = List.copyOf(addresses);
    }

    /** The hosts whose certificates belong to members, or to nodes that are about to be added. */
    public List<String> hosts() {
        return Stream.concat(
                        membership.members().stream().flatMap(member -> candidates(member).stream()),
                        applicants.stream())
                .map(NodeAddress::host)
                .toList();
    }

    public RaftPeers raftPeers() {
        Membership known = membership;
        Map<PeerId, RaftPeers.Address> raft = new HashMap<>();
        known.members().forEach(member -> raft.put(member.peer(), raftAddress(member.node())));
        raft.put(peer, raftAddress(self));
        return new RaftPeers(peer, raft, known.voters(), !known.targetVoters().contains(peer));
    }

    private RaftPeers.Address raftAddress(NodeId node) {
        NodeAddress address = address(node);
        return new RaftPeers.Address(address.host(), address.peerPort());
    }

    public void incarnate(String incarnation) {
        peer = new PeerId(self, incarnation);
    }

    public void reachAt(NodeAddress address) {
        addresses.put(address.node(), address);
    }

    /** Until the first change: forgets the configured nodes that did not found the cluster, and so have no vote. */
    public synchronized void retainFounders(List<String> founders) {
        if (membership.epoch() == 0 && founders.contains(self.value())) {
            membership = Membership.of(
                    0,
                    membership.members().stream()
                            .filter(member -> founders.contains(member.node().value())));
        }
    }

    /** A running member keeps its address in use until it answers at the new one, so a wrong address does no harm. */
    public synchronized void adopt(Membership next) {
        for (ClusterMember member : next.members()) {
            boolean isNew = membership.stateOf(member.peer()).isEmpty() || member.state() == MemberState.EXPECTED;
            if (isNew && !member.node().equals(self)) {
                reachAt(member.address());
            }
        }
        membership = next;
    }
}
