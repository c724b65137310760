package io.sluice.node.cluster;

import io.sluice.node.cluster.replica.Comparison;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.MemberState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Inspects and administers the whole cluster from any node. Deadlines are values of {@link System#nanoTime()}. Futures
 * fail with {@code ProposeFailure}, or with {@link Refusal} if the request is invalid or cannot be fulfilled.
 */
public interface Administration {
    /** The nodes, ordered by id. */
    CompletableFuture<ClusterStatus> nodes(long deadlineNanos);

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

    /** The cluster's id and its nodes. */
    record ClusterStatus(String clusterId, long epoch, List<NodeStatus> nodes) {
        public ClusterStatus {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * A node as seen from this node. If it does not answer, numbers are 0 and texts empty.
     *
     * @param grpcAddress {@code host:port}, as are the other addresses
     * @param format newest format version that the node's software supports
     * @param clockDifferenceMillis how far the node's clock is ahead of cluster time; negative if behind
     * @param slowDisk why the node's disk counts as slow; empty if it does not
     * @param unfitToLead why the node leads only where no other can; empty if it is fit
     */
    record NodeStatus(
            NodeId node,
            String grpcAddress,
            String httpAddress,
            String peerAddress,
            boolean reachable,
            boolean draining,
            int tabletsLed,
            int tabletsHeld,
            long uptimeMillis,
            String version,
            int format,
            long clockDifferenceMillis,
            MemberState state,
            int tabletsVoting,
            Disk disk,
            boolean warmingUp,
            String slowDisk,
            String unfitToLead) {}

    /** The file system of a node's data directory, and the newest restore point that was read from it. */
    record Disk(long freeBytes, long bytes, boolean low, long garbageBytes, long lastBackupMillis) {}

    /**
     * A tablet as reported by its replicas.
     *
     * @param format format version in force; 0 if no replica answers
     */
    record TabletStatus(
            TabletId tablet,
            Optional<NodeId> leader,
            long term,
            long resources,
            List<ReplicaStatus> replicas,
            int format) {
        public TabletStatus {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * A replica; numbers are 0 if its node does not answer.
     *
     * @param role {@code LEADER}, {@code FOLLOWER}, {@code CANDIDATE} or {@code STARTING}
     * @param snapshotIndex last log index covered by the snapshot on its disk
     * @param lagEntries how many entries it is behind the leader's commit index
     */
    record ReplicaStatus(
            NodeId node,
            boolean reachable,
            String role,
            long commitIndex,
            long appliedIndex,
            long snapshotIndex,
            long lagEntries) {}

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
