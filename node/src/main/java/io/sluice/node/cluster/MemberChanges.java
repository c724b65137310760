package io.sluice.node.cluster;

import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.cluster.Administration.Refusal.Reason;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.raft.api.Tablets;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the next members. Each method returns the given members if there is nothing to do, so requests can be
 * repeated, and throws {@link Refusal} if the change is invalid or would stop the cluster.
 *
 * @param statuses the answers of the nodes, taken after {@code current} was read
 */
public record MemberChanges(Membership current, Map<NodeId, StatusResponse> statuses) {
    public static final int VOTERS_MIN = 3;

    public Membership add(NodeAddress address) {
        Optional<ClusterMember> existing = current.find(address.node());
        if (existing.isPresent()) {
            if (existing.get().address().isSameAs(address)
                    && !existing.get().state().isOutgoing()) {
                return current;
            }
            throw new Refusal(Reason.CONFLICT, address.node() + " is already a member; move, replace or remove it");
        }
        if (current.members().size() >= Membership.MEMBERS_MAX) {
            throw new Refusal(Reason.CONFLICT, "a cluster has at most " + Membership.MEMBERS_MAX + " nodes");
        }
        return with(ClusterMember.expected(address));
    }

    public Membership remove(NodeId node) {
        ClusterMember member = member(node);
        return member.state() == MemberState.EXPECTED || member.state() == MemberState.SUSPENDED
                ? current.without(node)
                : withMajority(member.withState(MemberState.LEAVING));
    }

    public Membership replace(NodeAddress address) {
        ClusterMember member = member(address.node());
        boolean running = Statuses.isRunning(member.peer(), statuses);
        if (member.state() == MemberState.EXPECTED || (running && member.state() == MemberState.JOINING)) {
            return move(address);
        }
        if (running && !member.state().isOutgoing()) {
            throw new Refusal(
                    Reason.CONFLICT, member.node() + " is running with its data; to replace it, stop it first");
        }
        if (member.state() == MemberState.SUSPENDED) {
            return with(ClusterMember.expected(address));
        }
        return withMajority(member.withAddress(address).withState(MemberState.REPLACING));
    }

    /** Takes the vote of a member that does not run, if three others keep theirs and a majority of them runs. */
    public Membership suspend(PeerId peer) {
        List<PeerId> remaining = new ArrayList<>(current.in(MemberState.ACTIVE));
        return (remaining.remove(peer) || current.in(MemberState.JOINING).contains(peer))
                        && remaining.size() >= VOTERS_MIN
                        && !Statuses.isRunning(peer, statuses)
                        && Statuses.hasMajority(remaining, statuses)
                ? current.with(member(peer.node()).withState(MemberState.SUSPENDING))
                : current;
    }

    public Membership move(NodeAddress address) {
        return with(member(address.node()).withAddress(address));
    }

    /**
     * Completes a change that every tablet has made, or else admits one expected node.
     *
     * @param allTablets number of tablets
     * @param format the format in force, which a new node must understand
     */
    public Membership advance(int allTablets, Placement placement, int format) {
        int tablets = allTablets - placement.sets().size();
        Map<NodeId, StatusResponse> informed = new HashMap<>(statuses);
        informed.values().removeIf(status -> status.getMembership().getEpoch() != current.epoch());
        List<ReplicaReport> leaders = Statuses.leaders(informed).values().stream()
                .filter(leader -> leader.getVotersCount() > 0
                        && placement.find(new TabletId(leader.getTablet())).isEmpty())
                .toList();
        if (leaders.size() < tablets) {
            return current;
        }
        for (ClusterMember member : current.members()) {
            long votes = leaders.stream()
                    .filter(leader ->
                            leader.getVotersList().contains(member.peer().toString()))
                    .count();
            if (member.state() == MemberState.JOINING && votes == tablets && startedReplicas(member) == tablets) {
                return current.with(member.withState(MemberState.ACTIVE));
            }
            if (member.state().isOutgoing() && votes == 0 && !placement.includes(member.peer())) {
                return switch (member.state()) {
                    case LEAVING -> current.without(member.node());
                    case SUSPENDING -> current.with(member.withState(MemberState.SUSPENDED));
                    default -> current.with(ClusterMember.expected(member.address()));
                };
            }
            if (member.state() == MemberState.SUSPENDED && hasReturned(member, format)) {
                return current.with(member.withState(MemberState.JOINING));
            }
        }
        // A node that is being emptied may be waiting for the room that a new one brings.
        return current.in(MemberState.JOINING, MemberState.LEAVING, MemberState.REPLACING).stream()
                        .allMatch(placement::includes)
                ? admit(format)
                : current;
    }

    /** Replicas that know that they vote. One that does not yet would be of no use if another node died. */
    private long startedReplicas(ClusterMember member) {
        return statuses.getOrDefault(member.node(), StatusResponse.getDefaultInstance()).getReplicasList().stream()
                .filter(replica -> !replica.getRole().equals(Tablets.Replica.STARTING))
                .count();
    }

    private Membership admit(int format) {
        for (ClusterMember member : current.members()) {
            StatusResponse status = statuses.get(member.node());
            if (member.state() == MemberState.EXPECTED
                    && status != null
                    && !status.getFormed()
                    && !status.getIncarnation().isEmpty()
                    && canJoin(status, format)) {
                return current.with(new ClusterMember(member.address(), status.getIncarnation(), MemberState.JOINING));
            }
        }
        return current;
    }

    private boolean hasReturned(ClusterMember member, int format) {
        StatusResponse status = statuses.get(member.node());
        return status != null
                && status.getIncarnation().equals(member.incarnation())
                // A new node may have died before it learned of its admission.
                && (status.getFormed()
                        ? status.getReplicasCount() > 0
                        : !member.incarnation().isEmpty())
                && canJoin(status, format);
    }

    private boolean canJoin(StatusResponse status, int format) {
        return status.getFormat() >= format
                && statuses.values().stream()
                        .flatMap(other -> other.getUsedKeysList().stream())
                        .allMatch(key -> status.getHeldKeysList().contains(key)
                                || status.getLostKeysList().contains(key));
    }

    public ClusterMember member(NodeId node) {
        return current.find(node).orElseThrow(() -> new Refusal(Reason.MISSING, "there is no node " + node));
    }

    private Membership withMajority(ClusterMember outgoing) {
        Membership next = with(outgoing);
        List<PeerId> remaining = next.in(MemberState.ACTIVE);
        if (remaining.isEmpty()) {
            throw new Refusal(Reason.CONFLICT, outgoing.node() + " is the last node");
        }
        if (!Statuses.hasMajority(remaining, statuses)) {
            throw new Refusal(
                    Reason.CONFLICT,
                    "without " + outgoing.node() + " no majority would be running; first start, replace or remove "
                            + remaining.stream()
                                    .filter(peer -> !Statuses.isRunning(peer, statuses))
                                    .map(PeerId::node)
                                    .toList());
        }
        return next;
    }

    private Membership with(ClusterMember changed) {
        if (current.find(changed.node())
                .filter(known -> known.address().isSameAs(changed.address()))
                .filter(known -> known.withAddress(changed.address()).equals(changed))
                .isPresent()) {
            return current;
        }
        Membership next = current.with(changed);
        Set<String> used = new HashSet<>();
        for (ClusterMember member : next.members()) {
            for (String address : member.address().all()) {
                if (!used.add(address)) {
                    throw new Refusal(Reason.INVALID, address + " would be used twice");
                }
            }
        }
        return next;
    }
}
