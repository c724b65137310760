package io.sluice.node.app.config;

import io.sluice.node.model.NodeId;

/**
 * A node of the cluster and its addresses.
 *
 * @param host name or address by which other nodes and clients connect
 * @param grpcPort the public gRPC API
 * @param httpPort metrics, health and the AWS protocols
 * @param peerPort Raft and other calls between nodes
 */
public record MemberSettings(NodeId id, String host, int grpcPort, int httpPort, int peerPort) implements Section {
    public MemberSettings {
        RangeCheck.text("host", host, "[A-Za-z0-9._:-]{1,253}", "a host name or an address");
        RangeCheck.range("grpcPort", grpcPort, 1, 65_535);
        RangeCheck.range("httpPort", httpPort, 1, 65_535);
        RangeCheck.range("peerPort", peerPort, 1, 65_535);
    }

    /** The node with this number on the local machine, counted from 1. The ports of consecutive nodes differ by 10. */
    static MemberSettings local(int number) {
        int add = 10 * (number - 1);
        return new MemberSettings(new NodeId("n" + number), "127.0.0.1", 4565 + add, 4566 + add, 4567 + add);
    }
}
