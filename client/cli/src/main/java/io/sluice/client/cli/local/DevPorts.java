package io.sluice.client.cli.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** The ports of {@code sluice dev}. Those between nodes are any free ones, because no other node comes. */
record DevPorts(int http, int grpc, int peer, int raft) {
    /** Takes a free port for 0. */
    static DevPorts find(InetAddress address, int http, int grpc) throws IOException {
        try (ServerSocket first = open(address, http, "--port");
                ServerSocket second = open(address, grpc, "--grpc-port");
                ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket raft = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new DevPorts(first.getLocalPort(), second.getLocalPort(), peer.getLocalPort(), raft.getLocalPort());
        }
    }

    /** As the setting {@code cluster.members}. */
    String asMembers() {
        return "[{id: n1, host: 127.0.0.1, grpcPort: %s, httpPort: %s, peerPort: %s, raftPort: %s}]"
                .formatted(grpc, http, peer, raft);
    }

    private static ServerSocket open(InetAddress address, int port, String option) throws IOException {
        try {
            return new ServerSocket(port, 1, address);
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + address.getHostAddress() + ":" + port + " (" + e.getMessage()
                            + "); choose another with " + option,
                    e);
        }
    }
}
