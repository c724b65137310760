package io.sluice.node.model.catalog;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the replicas of a data tablet are. A move adds one voter, removes one, or does both. All lists are sorted.
 *
 * @param epoch counts the moves that began, were cancelled or ended
 * @param voters as of the last completed move
 * @param target the voters after the running move; empty if it is cancelled, and ends with those that Raft has
 * @param created the nodes that have created their replica, and so must never create an empty one again
 */
public record ReplicaSet(TabletId tablet, long epoch, List<PeerId> voters, List<PeerId> target, List<PeerId> created) {
    public ReplicaSet {
        voters = voters.stream().sorted().toList();
        target = target.stream().sorted().toList();
        created = created.stream().sorted().toList();
    }

    public static ReplicaSet founding(TabletId tablet, List<PeerId> voters) {
        return new ReplicaSet(tablet, 0, voters, voters, List.of());
    }

    public boolean isMoving() {
        return !target.equals(voters);
    }

    public boolean isCancelled() {
        return target.isEmpty();
    }

    /** The voters to expect once no move is running. */
    public List<PeerId> planned() {
        return isCancelled() ? voters : target;
    }

    /** The voters in the middle of the running move, which adds one before it removes another. */
    public List<PeerId> intermediateVoters() {
        return Stream.of(voters, target, created)
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList();
    }

    /** Each list of voters that the tablet may have now. */
    public List<List<PeerId>> configurations() {
        return List.of(voters, planned(), intermediateVoters());
    }

    public Optional<PeerId> incoming() {
        return target.stream().filter(peer -> !voters.contains(peer)).findFirst();
    }

    public Optional<PeerId> outgoing() {
        return voters.stream().filter(peer -> !planned().contains(peer)).findFirst();
    }

    /** Whether a node may have a vote, now or after the move. Any other node deletes its replica. */
    public boolean includes(PeerId peer) {
        return voters.contains(peer) || target.contains(peer) || created.contains(peer);
    }

    public List<NodeId> nodes() {
        return voters.stream().map(PeerId::node).toList();
    }

    public ReplicaSet adding(PeerId peer) {
        return withTarget(Stream.concat(target.stream(), Stream.of(peer)));
    }

    public ReplicaSet removing(PeerId peer) {
        return withTarget(target.stream().filter(other -> !other.equals(peer)));
    }

    public ReplicaSet cancelled() {
        return withTarget(Stream.empty());
    }

    public ReplicaSet createdOn(PeerId peer) {
        return new ReplicaSet(
                tablet,
                epoch,
                voters,
                target,
                Stream.concat(created.stream(), Stream.of(peer)).distinct().toList());
    }

    /** Ends the move with the voters that the tablet has committed. */
    public ReplicaSet completed(List<PeerId> committed) {
        return new ReplicaSet(
                tablet,
                epoch + 1,
                committed,
                committed,
                created.stream().filter(committed::contains).toList());
    }

    private ReplicaSet withTarget(Stream<PeerId> peers) {
        return new ReplicaSet(tablet, epoch + 1, voters, peers.toList(), created);
    }
}
