package io.sluice.node.model.catalog;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The members of a cluster.
 *
 * @param epoch counts the changes; 0 while the members are those of the configuration file
 * @param members ordered by node id
 */
public record Membership(long epoch, List<ClusterMember> members) {
    public Membership {
        members = List.copyOf(members);
    }

    public static final int MEMBERS_MAX = 9;

    public static Membership of(long epoch, Stream<ClusterMember> members) {
        return new Membership(
                epoch, members.sorted(Comparator.comparing(ClusterMember::node)).toList());
    }

    public Optional<ClusterMember> find(NodeId node) {
        return members.stream().filter(member -> member.node().equals(node)).findFirst();
    }

    public Optional<MemberState> stateOf(PeerId peer) {
        return find(peer.node()).filter(member -> member.peer().equals(peer)).map(ClusterMember::state);
    }

    public List<PeerId> in(MemberState... states) {
        return members.stream()
                .filter(member -> List.of(states).contains(member.state()))
                .map(ClusterMember::peer)
                .toList();
    }

    /** The voters as of the last completed change. */
    public List<PeerId> voters() {
        return in(MemberState.ACTIVE, MemberState.LEAVING, MemberState.REPLACING, MemberState.SUSPENDING);
    }

    /** The voters after the running changes. */
    public List<PeerId> targetVoters() {
        return in(MemberState.ACTIVE, MemberState.JOINING);
    }

    /** True if no member is gaining or losing votes. */
    public boolean isStable() {
        return voters().equals(targetVoters());
    }

    /** The next epoch, with this member added or changed. */
    public Membership with(ClusterMember member) {
        return next(Stream.concat(allBut(member.node()), Stream.of(member)).toList());
    }

    /** The next epoch, without this node. */
    public Membership without(NodeId node) {
        return next(allBut(node).toList());
    }

    private Stream<ClusterMember> allBut(NodeId node) {
        return members.stream().filter(member -> !member.node().equals(node));
    }

    private Membership next(List<ClusterMember> changed) {
        Set<String> used = new TreeSet<>();
        changed.forEach(member -> used.addAll(member.address().all()));
        return of(
                epoch + 1,
                changed.stream()
                        .map(member -> member.withAddress(member.address().withUnusedRaftPort(used))));
    }
}
