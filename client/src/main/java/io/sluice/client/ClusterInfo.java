package io.sluice.client;

import java.time.Duration;
import java.util.List;

/**
 * The nodes of a cluster as seen by the node that answered.
 *
 * @param clusterId created with the cluster
 * @param nodes ordered by id
 * @param awsAccess which calls the answering node accepts, by gRPC and by the AWS protocols: {@code DEVELOPMENT}
 *     accepts all calls, on loopback only; {@code KEYS} requires an access key
 */
public record ClusterInfo(String clusterId, List<Node> nodes, String awsAccess) {

    public ClusterInfo {
        nodes = List.copyOf(nodes);
    }

    /** Returns the ids of the nodes that still warm up. */
    public List<String> warmingUp() {
        return nodes.stream().filter(Node::warmingUp).map(Node::nodeId).toList();
    }

    /**
     * The space of a node's disk.
     *
     * @param totalBytes 0 if unknown
     * @param full whether the node refuses new data for lack of space
     */
    public record Disk(long freeBytes, long totalBytes, boolean full) {
        /** Whether it is full, or has less than 1 GiB or 5 % free, as in the alert {@code SluiceDiskLow}. */
        public boolean isLow() {
            return full || (totalBytes > 0 && freeBytes < Math.max(1L << 30, totalBytes / 20));
        }
    }

    /**
     * A node.
     *
     * @param nodeId unique id
     * @param grpcAddress {@code host:port} of the gRPC API
     * @param httpAddress {@code host:port} of the HTTP API
     * @param peerAddress {@code host:port} for other nodes
     * @param reachable whether the node answered just now
     * @param draining whether the node is drained, so that it does not become leader
     * @param tabletsLed number of tablets that it leads
     * @param tabletsHeld number of tablets that it has a replica of
     * @param uptime time since the process started
     * @param version software version
     * @param format newest format of logs and rows that the software supports; 0 when the node did not answer
     * @param clockDifference how far the node's clock is ahead of cluster time, the median of the nodes' clocks;
     *     negative when it is behind
     * @param warmingUp whether the node still warms up after its start, and so answers slowly
     * @param slowDisk why the node gives up its leaderships: its disk is far slower than the others', or lately was;
     *     empty otherwise
     * @param garbageBytes deleted data that the node's files still hold
     * @param disk the space on the file system with its data directory
     * @param unfitToLead why the node leads only where no other can: a fault of its network or its disk; empty if it is
     *     fit to lead
     */
    public record Node(
            String nodeId,
            String grpcAddress,
            String httpAddress,
            String peerAddress,
            boolean reachable,
            boolean draining,
            int tabletsLed,
            int tabletsHeld,
            Duration uptime,
            String version,
            int format,
            Duration clockDifference,
            boolean warmingUp,
            String slowDisk,
            long garbageBytes,
            Disk disk,
            String unfitToLead) {
        /** Creates a node whose disk space is unknown. */
        public Node(
                String nodeId,
                String grpcAddress,
                String httpAddress,
                String peerAddress,
                boolean reachable,
                boolean draining,
                int tabletsLed,
                int tabletsHeld,
                Duration uptime,
                String version,
                int format,
                Duration clockDifference,
                boolean warmingUp,
                String slowDisk,
                long garbageBytes) {
            this(
                    nodeId,
                    grpcAddress,
                    httpAddress,
                    peerAddress,
                    reachable,
                    draining,
                    tabletsLed,
                    tabletsHeld,
                    uptime,
                    version,
                    format,
                    clockDifference,
                    warmingUp,
                    slowDisk,
                    garbageBytes,
                    new Disk(0, 0, false),
                    slowDisk.isEmpty() ? "" : "its disk is slow: " + slowDisk);
        }

        /** Creates a node whose disk is not slow and holds no garbage. */
        public Node(
                String nodeId,
                String grpcAddress,
                String httpAddress,
                String peerAddress,
                boolean reachable,
                boolean draining,
                int tabletsLed,
                int tabletsHeld,
                Duration uptime,
                String version,
                int format,
                Duration clockDifference,
                boolean warmingUp) {
            this(
                    nodeId,
                    grpcAddress,
                    httpAddress,
                    peerAddress,
                    reachable,
                    draining,
                    tabletsLed,
                    tabletsHeld,
                    uptime,
                    version,
                    format,
                    clockDifference,
                    warmingUp,
                    "",
                    0);
        }

        /** Creates a node that does not warm up. */
        public Node(
                String nodeId,
                String grpcAddress,
                String httpAddress,
                String peerAddress,
                boolean reachable,
                boolean draining,
                int tabletsLed,
                int tabletsHeld,
                Duration uptime,
                String version,
                int format,
                Duration clockDifference) {
            this(
                    nodeId,
                    grpcAddress,
                    httpAddress,
                    peerAddress,
                    reachable,
                    draining,
                    tabletsLed,
                    tabletsHeld,
                    uptime,
                    version,
                    format,
                    clockDifference,
                    false);
        }

        /** Creates a node with unknown format and clock difference. */
        public Node(
                String nodeId,
                String grpcAddress,
                String httpAddress,
                String peerAddress,
                boolean reachable,
                boolean draining,
                int tabletsLed,
                int tabletsHeld,
                Duration uptime,
                String version) {
            this(
                    nodeId,
                    grpcAddress,
                    httpAddress,
                    peerAddress,
                    reachable,
                    draining,
                    tabletsLed,
                    tabletsHeld,
                    uptime,
                    version,
                    0,
                    Duration.ZERO);
        }
    }
}
