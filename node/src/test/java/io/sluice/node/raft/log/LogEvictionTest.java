package io.sluice.node.raft.log;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.TestCluster;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogEvictionTest {
    private static final Duration WITHIN = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    @Test
    void anEntryLeavesTheHeapWhileAReplicaIsDownAndIsReadFromTheOpenFileAtItsReturn() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            cluster.proposeAnywhere();
            NodeId away = cluster.followers().get(0);
            cluster.stop(away);
            cluster.proposeAnywhere(1, 10_000);
            long index = cluster.appliedIndex(cluster.leader());
            byte[] expected = entry(cluster, cluster.leader(), index).toByteArray();
            cluster.proposeAnywhere();
            Map<NodeId, Reference<LogEntryProto>> cached = new HashMap<>();
            for (NodeId node : cluster.hosts.keySet()) {
                await().atMost(WITHIN).until(() -> cluster.appliedIndex(node) > index);
                cached.put(node, new WeakReference<>(entry(cluster, node, index)));
            }
            await().atMost(WITHIN).until(() -> countCached(cluster, cached, index) == 0);
            cluster.start(away, LIMITS);
            await().atMost(WITHIN).until(() -> cluster.appliedIndex(away) > index);
            // Reading an entry has cached its file again.
            for (NodeId node : List.copyOf(cached.keySet())) {
                cached.put(node, new WeakReference<>(entry(cluster, node, index)));
            }

            // Collections come last: in a JVM with a full heap, their pauses keep the cluster from electing a leader.
            await().atMost(WITHIN).until(() -> countCached(cluster, cached, index) == 0);
            await().atMost(WITHIN).pollInterval(Duration.ofSeconds(1)).until(() -> countOnHeap(cached.values()) == 0);
            for (NodeId node : cluster.hosts.keySet()) {
                assertThat(entry(cluster, node, index).toByteArray()).isEqualTo(expected);
            }
        }
    }

    private static int countCached(TestCluster cluster, Map<NodeId, Reference<LogEntryProto>> entries, long index)
            throws IOException {
        int count = 0;
        for (var each : entries.entrySet()) {
            count += each.getValue().refersTo(entry(cluster, each.getKey(), index)) ? 1 : 0;
        }
        return count;
    }

    private static long countOnHeap(Collection<Reference<LogEntryProto>> entries) {
        System.gc();
        return entries.stream().filter(entry -> !entry.refersTo(null)).count();
    }

    private static LogEntryProto entry(TestCluster cluster, NodeId node, long index) throws IOException {
        return division(cluster, node).getRaftLog().get(index);
    }

    private static RaftServer.Division division(TestCluster cluster, NodeId node) {
        return Objects.requireNonNull(
                cluster.host(node).hosted(TABLET).orElseThrow().stateMachine().division());
    }
}
