package io.sluice.node.cluster;

import io.grpc.StatusRuntimeException;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.cluster.replica.ReplicaVerifier;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.FileVerdict;
import io.sluice.node.raft.api.Tablets;
import io.sluice.peer.v1.StatusResponse;
import io.sluice.peer.v1.VerifyReplicaRequest;
import io.sluice.peer.v1.VerifyReplicaResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lets a tablet lose a replica only after the remaining ones have verified their files. Damage can stay unnoticed for
 * a week, and the leaving replica may be the last one from which it can be repaired.
 */
public record ShrinkGuard(
        Members members, PeerChannels channels, Reachability reachability, Tablets tablets, ReplicaVerifier local) {
    private static final long CALL_MILLIS = 2_000;

    /** A node that is silent for less may be pausing or restarting. */
    private static final long DEAD_MILLIS = 30_000;

    /** Whether this leader may change the voters so. If not, verifications have begun; ask again. Blocks briefly. */
    public boolean allows(
            TabletId tablet, List<PeerId> before, List<PeerId> after, Map<NodeId, StatusResponse> statuses) {
        if (!needsVerification(before, after, statuses)) {
            return true;
        }
        String change = before + " to " + after;
        List<FileVerdict> verdicts = after.stream()
                .filter(peer -> Statuses.isRunning(peer, statuses))
                .map(peer -> verify(peer.node(), tablet, change))
                .toList();
        if (verdicts.contains(FileVerdict.NEEDS_NEW_TERM)) {
            beginNewTerm(tablet, Stream.concat(after.stream(), before.stream()), statuses);
        }
        return verdicts.stream().allMatch(FileVerdict.WHOLE::equals) && Statuses.hasMajority(after, statuses);
    }

    /**
     * Nothing can be repaired from a node that is dead, or that answers with another data directory. Of two voters
     * none can be dead, whatever its status says.
     */
    private boolean needsVerification(List<PeerId> before, List<PeerId> after, Map<NodeId, StatusResponse> statuses) {
        return after.size() < before.size()
                && (after.size() == 1
                        || before.stream().anyMatch(peer -> !after.contains(peer) && mayHaveCopy(peer, statuses)));
    }

    private boolean mayHaveCopy(PeerId peer, Map<NodeId, StatusResponse> statuses) {
        return statuses.containsKey(peer.node())
                ? Statuses.isRunning(peer, statuses)
                : reachability.heardWithin(DEAD_MILLIS).contains(peer.node());
    }

    /** If the transfer fails, the replica asks again after its next pass. */
    private void beginNewTerm(TabletId tablet, Stream<PeerId> voters, Map<NodeId, StatusResponse> statuses) {
        voters.filter(peer -> !peer.equals(members.peer()) && Statuses.isRunning(peer, statuses))
                .findFirst()
                .ifPresent(successor -> {
                    var unused = tablets.transfer(tablet, successor.node());
                });
    }

    private FileVerdict verify(NodeId node, TabletId tablet, String change) {
        if (node.equals(members.self())) {
            return local.verify(tablet, change);
        }
        try {
            VerifyReplicaResponse response = channels.to(node)
                    .blockingStub(CALL_MILLIS)
                    .verifyReplica(VerifyReplicaRequest.newBuilder()
                            .setTablet(tablet.value())
                            .setChange(change)
                            .build());
            if (response.getNeedsNewTerm()) {
                return FileVerdict.NEEDS_NEW_TERM;
            }
            return response.getWhole() ? FileVerdict.WHOLE : FileVerdict.PENDING;
        } catch (StatusRuntimeException e) {
            return FileVerdict.PENDING;
        }
    }
}
