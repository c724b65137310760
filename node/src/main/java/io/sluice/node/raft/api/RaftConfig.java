package io.sluice.node.raft.api;

import io.sluice.node.model.Invariant;
import io.sluice.node.model.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Raft configuration of one node.
 *
 * @param node this node
 * @param clusterId identity of the cluster, from which the group ids of its tablets are derived
 * @param peers the current members, which change while the node runs
 * @param directory location of logs and rows, with one folder per tablet
 * @param electionMin minimum election timeout
 * @param electionMax maximum election timeout
 * @param tls TLS between nodes; empty for plain text
 */
public record RaftConfig(
        NodeId node,
        String clusterId,
        Supplier<RaftPeers> peers,
        Path directory,
        Duration electionMin,
        Duration electionMax,
        RaftLimits limits,
        Optional<PeerTls> tls) {
    public RaftConfig {

        Invariant.check(electionMin.compareTo(electionMax) < 0, "the minimum election timeout is below the maximum");
    }

    /** Creates a configuration with defaults. The addresses are {@code host:port}. */
    public static RaftConfig of(NodeId node, String clusterId, SortedMap<NodeId, String> peers, Path directory) {
        RaftPeers fixed = RaftPeers.founding(node, peers);
        return new RaftConfig(
                node,
                clusterId,
                () -> fixed,
                directory,
                Duration.ofMillis(600),
                Duration.ofMillis(900),
                RaftLimits.defaults(),
                Optional.empty());
    }

    /** Copy with these limits. */
    public RaftConfig with(RaftLimits others) {
        return new RaftConfig(node, clusterId, peers, directory, electionMin, electionMax, others, tls);
    }
}
