package io.sluice.node.model.catalog;

import io.sluice.node.model.NodeId;
import java.util.List;
import java.util.Set;

/**
 * A node's host, and the port of each of its servers.
 *
 * @param raftPort no server listens there. Rows keep it, because 0.4.0 stores it too, and refuses to change members
 *     whose ports are not all different.
 */
public record NodeAddress(NodeId node, String host, int grpcPort, int httpPort, int peerPort, int raftPort) {
    private static final int PORT_MAX = 65_535;

    public NodeAddress(NodeId node, String host, int grpcPort, int httpPort, int peerPort) {
        this(node, host, grpcPort, httpPort, peerPort, peerPort % PORT_MAX + 1);
    }

    /** {@code host:port} of the public gRPC API. */
    public String grpc() {
        return host + ":" + grpcPort;
    }

    /** {@code host:port} of the HTTP port. */
    public String http() {
        return host + ":" + httpPort;
    }

    /** {@code host:port} of the peer service. */
    public String peer() {
        return host + ":" + peerPort;
    }

    /** {@code host:port} of all three servers. */
    public List<String> all() {
        return List.of(grpc(), http(), peer());
    }

    /** Whether both lead to the same servers. */
    public boolean isSameAs(NodeAddress other) {
        return node.equals(other.node) && all().equals(other.all());
    }

    /** With a Raft port whose {@code host:port} is not in {@code used}, and adds that to it. */
    NodeAddress withUnusedRaftPort(Set<String> used) {
        int port = raftPort;
        while (!used.add(host + ":" + port)) {
            port = port % PORT_MAX + 1;
        }
        return new NodeAddress(node, host, grpcPort, httpPort, peerPort, port);
    }
}
