package io.sluice.client;

import io.sluice.api.v1.AbandonTabletRequest;
import io.sluice.api.v1.CancelReplicaMoveRequest;
import io.sluice.api.v1.DescribePlacementRequest;
import io.sluice.api.v1.MoveReplicaRequest;
import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.UpdatePlacementRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Shows and changes which nodes hold each tablet. A change goes on in the cluster after its call has returned. */
public final class PlacementClient {
    /** As a number of replicas: one on every node. */
    public static final int EVERY_NODE = 0;

    /** The tag that gives a new queue, topic or stream a number of tablets of its own. */
    public static final String DEDICATED_TAG = "sluice:dedicated";

    private static final Duration WORK = Duration.ofSeconds(12);

    private final PromptCalls calls;

    PlacementClient(PromptCalls calls) {
        this.calls = calls;
    }

    /**
     * The state of the placement.
     *
     * @param settled no move is running or about to begin
     * @param zones by node
     * @param owners by dedicated tablet: the kind and name of its owner, or {@code spare}
     */
    public record Status(
            int replicas,
            boolean balancing,
            boolean settled,
            List<Move> moves,
            List<String> warnings,
            Map<String, String> zones,
            Map<Integer, String> owners) {}

    /** A running move. A node is empty if the tablet only gains or only loses a replica. */
    public record Move(
            int tabletId, String fromNodeId, String toNodeId, long copiedBytes, long totalBytes, String state) {}

    public Status status() {
        var answer = calls.work(
                PlacementServiceGrpc.getDescribePlacementMethod(),
                DescribePlacementRequest.getDefaultInstance(),
                Duration.ZERO);
        return new Status(
                answer.getReplicas(),
                answer.getBalancing(),
                answer.getSettled(),
                answer.getMovesList().stream()
                        .map(move -> new Move(
                                move.getTabletId(),
                                move.getFromNodeId(),
                                move.getToNodeId(),
                                move.getCopiedBytes(),
                                move.getTotalBytes(),
                                move.getState()))
                        .toList(),
                List.copyOf(answer.getWarningsList()),
                answer.getZonesMap(),
                answer.getOwnersMap());
    }

    /** Sets the replicas of each data tablet: 3, 5 or {@link #EVERY_NODE}. */
    public void setReplicas(int replicas) {
        update(UpdatePlacementRequest.newBuilder().setReplicas(replicas));
    }

    /** Repairs and removals go on without balancing. */
    public void setBalancing(boolean on) {
        update(UpdatePlacementRequest.newBuilder().setBalancing(on));
    }

    public void move(int tabletId, String fromNodeId, String toNodeId) {
        var request = MoveReplicaRequest.newBuilder()
                .setTabletId(tabletId)
                .setFromNodeId(fromNodeId)
                .setToNodeId(toNodeId);
        calls.work(PlacementServiceGrpc.getMoveReplicaMethod(), request.build(), WORK);
    }

    public void cancelMove(int tabletId) {
        var request = CancelReplicaMoveRequest.newBuilder().setTabletId(tabletId);
        calls.work(PlacementServiceGrpc.getCancelReplicaMoveMethod(), request.build(), WORK);
    }

    /**
     * Tells what a tablet held that has lost its majority, in lines for people. With {@code acceptDataLoss} it deletes
     * all that for good, and begins the tablet again on running nodes.
     */
    public List<String> abandon(int tabletId, boolean acceptDataLoss) {
        var request = AbandonTabletRequest.newBuilder().setTabletId(tabletId).setAcceptDataLoss(acceptDataLoss);
        return List.copyOf(calls.work(PlacementServiceGrpc.getAbandonTabletMethod(), request.build(), WORK)
                .getLossesList());
    }

    private void update(UpdatePlacementRequest.Builder request) {
        calls.work(PlacementServiceGrpc.getUpdatePlacementMethod(), request.build(), WORK);
    }
}
