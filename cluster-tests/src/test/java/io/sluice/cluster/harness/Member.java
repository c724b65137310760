package io.sluice.cluster.harness;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A node's name, address and ports, and the configuration file that follows from them.
 *
 * @param raftPort for releases up to 0.4.0 only
 */
record Member(String id, String host, int grpcPort, int httpPort, int peerPort, int raftPort) {
    static final String HOST = "127.0.0.1";

    String grpcAddress() {
        return host + ":" + grpcPort;
    }

    /** The node's file; what a test changes comes by environment variables instead. */
    String configuration(List<Member> members, String dataDirectory, boolean withRaftPorts) {
        String list = members.stream()
                .map(member -> """
                        - id: %s
                          host: %s
                          grpcPort: %d
                          httpPort: %d
                          peerPort: %d
                    """.formatted(member.id, member.host, member.grpcPort, member.httpPort, member.peerPort)
                        + (withRaftPorts ? "      raftPort: " + member.raftPort + "\n" : ""))
                .collect(Collectors.joining());
        return """
            nodeId: %s
            bindAddress: %s
            dataDir: %s
            cluster:
              members:
            """.formatted(id, host, dataDirectory) + list;
    }
}
