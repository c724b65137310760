package io.sluice.client.cli.local;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;

/** The ports of {@code sluice dev}. The one between nodes is any free one, because no other node comes. */
record DevPorts(int http, int grpc, int peer) {
    /** Takes a free port for 0. */
    static DevPorts find(List<InetAddress> addresses, int http, int grpc) throws IOException {
        try (ServerSocket first = open(addresses.get(0), http, "--port");
                ServerSocket second = open(addresses.get(0), grpc, "--grpc-port");
                ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            for (InetAddress other : addresses.subList(1, addresses.size())) {
                open(other, first.getLocalPort(), "--port").close();
                open(other, second.getLocalPort(), "--grpc-port").close();
            }
            return new DevPorts(first.getLocalPort(), second.getLocalPort(), peer.getLocalPort());
        }
    }

    /** Both addresses of localhost, because some clients try only one; just the first on a machine without IPv6. */
    static List<InetAddress> loopback() {
        InetAddress ipv4 = InetAddresses.forString("127.0.0.1");
        try (ServerSocket ipv6 = new ServerSocket(0, 1, InetAddresses.forString("::1"))) {
            return List.of(ipv4, ipv6.getInetAddress());
        } catch (IOException noIpv6) {
            return List.of(ipv4);
        }
    }

    /** As the setting {@code cluster.members}. */
    String asMembers() {
        return "[{id: n1, host: 127.0.0.1, grpcPort: %s, httpPort: %s, peerPort: %s}]".formatted(grpc, http, peer);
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
