package io.sluice.node.cluster;

import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannel;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.command.codec.MembershipCodec;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.peer.v1.StatusResponse;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's view of the members current. Changes arrive through the catalog, and through the status of other
 * nodes when this node's replica cannot follow: because it is behind, was removed, or does not know where the leader
 * is.
 */
public final class MemberDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(MemberDiscovery.class);
    private static final long PROBE_MILLIS = 2_000;

    private final Members members;
    private final Formation formation;
    private final PeerChannels channels;
    private final Reachability reachability;
    private final AtomicReference<Membership> newest;

    public MemberDiscovery(Members members, Formation formation, PeerChannels channels, Reachability reachability) {
        this.members = members;
        this.formation = formation;
        this.channels = channels;
        this.reachability = reachability;
        this.newest = new AtomicReference<>(members.membership());
    }

    /** Takes in the answer from a node's address; false if it is not from that member. Does not block. */
    public boolean heard(NodeId node, StatusResponse status) {
        if (!status.getClusterId().equals(formation.clusterId())) {
            return false;
        }
        if (status.getMembership().getEpoch() > members.membership().epoch()) {
            newest.accumulateAndGet(
                    MembershipCodec.fromRecord(status.getMembership()),
                    BinaryOperator.maxBy(Comparator.comparingLong(Membership::epoch)));
        }
        Optional<ClusterMember> member = members.membership()
                .find(node)
                .filter(known -> status.getNodeId().equals(node.value())
                        && status.getIncarnation().equals(known.incarnation()));
        if (member.isPresent() && status.hasAddress()) {
            // It may have changed other ports than the one that answers.
            NodeAddress own = MembershipCodec.fromRecord(status.getAddress());
            NodeAddress inUse = members.address(node);
            if (!own.isSameAs(inUse)
                    && own.peer().equals(inUse.peer())
                    && members.candidates(member.get()).stream().anyMatch(own::isSameAs)) {
                moved(own);
            }
        }
        return member.isPresent();
    }

    /** Adopts newer members, and looks for silent ones at their other addresses. Blocks. */
    public void round() {
        formation.adopt(Objects.requireNonNull(newest.get()));
        Set<NodeId> reached = reachability.reached();
        for (ClusterMember member : members.membership().members()) {
            NodeAddress inUse = members.address(member.node());
            if (!reached.contains(member.node())) {
                members.candidates(member).stream()
                        .filter(address -> !address.isSameAs(inUse) && answersAt(address))
                        .findFirst()
                        .ifPresent(this::moved);
            }
        }
        channels.closeOutdated();
    }

    private boolean answersAt(NodeAddress address) {
        try (PeerChannel channel = channels.open(address)) {
            return channel.status(PROBE_MILLIS)
                    .handle((status, failure) -> failure == null && heard(address.node(), status))
                    .join();
        }
    }

    private void moved(NodeAddress address) {
        LOG.info("a member answers at another address node={} peer={}", address.node(), address.peer());
        members.reachAt(address);
    }
}
