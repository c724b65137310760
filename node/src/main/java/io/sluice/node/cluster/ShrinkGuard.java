package io.sluice.node.cluster;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerLinks;
import io.sluice.node.cluster.replica.ReplicaVerifier;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.StatusResponse;
import io.sluice.peer.v1.VerifyReplicaRequest;
import java.util.List;
import java.util.Map;

/**
 * Lets a tablet lose a replica only after the remaining ones have verified their files. Damage can stay unnoticed for
 * a week, and the leaving replica may be the last one from which it can be repaired.
 */
public record ShrinkGuard(Members members, PeerLinks links, ReplicaVerifier local) {
    private static final long CALL_MILLIS = 2_000;

    /** Whether the voters may change so. If not, the verifications have begun; ask again. Blocks briefly. */
    public boolean allows(
            TabletId tablet, List<PeerId> before, List<PeerId> after, Map<NodeId, StatusResponse> statuses) {
        if (!needsVerification(before, after, statuses)) {
            return true;
        }
        String change = before + " to " + after;
        boolean whole = true;
        for (PeerId peer : after) {
            whole &= !Statuses.isRunning(peer, statuses) || isWhole(peer.node(), tablet, change);
        }
        return whole && Statuses.hasMajority(after, statuses);
    }

    /** Nothing can be repaired from a dead node. Of two voters none can be dead, whatever its status says. */
    static boolean needsVerification(List<PeerId> before, List<PeerId> after, Map<NodeId, StatusResponse> statuses) {
        return after.size() < before.size()
                && (after.size() == 1
                        || before.stream()
                                .anyMatch(peer -> !after.contains(peer) && Statuses.isRunning(peer, statuses)));
    }

    private boolean isWhole(NodeId node, TabletId tablet, String change) {
        if (node.equals(members.self())) {
            return local.isWhole(tablet, change);
        }
        try {
            return links.to(node)
                    .blockingStub(CALL_MILLIS)
                    .verifyReplica(VerifyReplicaRequest.newBuilder()
                            .setTablet(tablet.value())
                            .setChange(change)
                            .build())
                    .getWhole();
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.UNIMPLEMENTED; // an earlier release cannot verify
        }
    }
}
