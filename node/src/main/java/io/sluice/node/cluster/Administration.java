package io.sluice.node.cluster;

import io.sluice.api.v1.ListNodesResponse;
import io.sluice.api.v1.TabletStatus;
import io.sluice.node.cluster.replica.Comparison;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Inspects and administers the whole cluster from any node. Deadlines are values of {@link System#nanoTime()}. Futures
 * fail with {@code ProposeFailure}, or with {@link Refusal} if the request is invalid or cannot be fulfilled.
 */
public interface Administration {
    /** The nodes, ordered by id, as this node sees them. It does not say which calls the APIs accept. */
    CompletableFuture<ListNodesResponse> nodes(long deadlineNanos);

    /** The tablets, ordered by number. */
    CompletableFuture<List<TabletStatus>> tablets(long deadlineNanos);

    /** Transfers leadership of a tablet to a node; completes once that node leads it. */
    CompletableFuture<Void> transfer(TabletId tablet, NodeId to, long deadlineNanos);

    /**
     * Moves all leadership away from a node and keeps it away, or with {@code undrain} allows it again. Returns how
     * many tablets moved.
     */
    CompletableFuture<Integer> drain(NodeId node, boolean undrain, long deadlineNanos);

    /** Adds data tablets; returns their numbers. */
    CompletableFuture<List<TabletId>> addTablets(int count, RequestId requestId, long deadlineNanos);

    /** Compares all rows of all replicas of a tablet. */
    CompletableFuture<Comparison> compare(TabletId tablet, long deadlineNanos);

    /** A request that was refused. Has no stack trace, because it is an expected answer. */
    final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final Reason reason;

        /**
         * @param text explains the refusal to the caller
         */
        public Refusal(Reason reason, String text) {
            super(text, null, false, false);
            this.reason = reason;
        }

        public Reason reason() {
            return reason;
        }

        /** Why a request was refused. */
        public enum Reason {
            /** The node or tablet does not exist. */
            MISSING,
            /** The request is invalid in any state of the cluster. */
            INVALID,
            /** The request is not possible in the current state of the cluster. */
            CONFLICT
        }
    }
}
