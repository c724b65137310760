package io.sluice.node.model.catalog;

import io.sluice.node.model.NodeId;
import java.util.List;

/** A node's host, and the port of each of its servers. */
public record NodeAddress(NodeId node, String host, int grpcPort, int httpPort, int peerPort, int raftPort) {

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

    /** {@code host:port} of Raft. */
    public String raft() {
        return host + ":" + raftPort;
    }

    /** {@code host:port} of all four servers. */
    public List<String> all() {
        return List.of(grpc(), http(), peer(), raft());
    }
}
