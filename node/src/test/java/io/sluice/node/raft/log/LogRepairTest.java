package io.sluice.node.raft.log;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.TestCluster;
import io.sluice.node.raft.api.FileVerdict;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All replicas have a damaged log at once. Each purges the damage while it serves, and then starts again. */
@Tag("ci")
final class LogRepairTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ENTRY_BYTES = 10_000;

    @TempDir
    private Path folder;

    @Test
    void theLastFileIsPurgedInTheNextTerm() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            long written = appendEverywhere(cluster);
            for (NodeId node : cluster.peers.keySet()) {
                assertThat(verify(cluster, node)).isEqualTo(FileVerdict.WHOLE);
                try (RandomAccessFile file =
                        new RandomAccessFile(lastFile(cluster, node).toFile(), "rw")) {
                    file.seek(ENTRY_BYTES / 2);
                    file.write('!');
                }
                assertThat(verify(cluster, node)).isEqualTo(FileVerdict.NEEDS_NEW_TERM);
            }

            beginNewTerm(cluster);

            assertRepairedWithoutLoss(cluster, written);
        }
    }

    @Test
    void aMissingFileIsPurgedWhereverItWas() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            appendEverywhere(cluster);
            beginNewTerm(cluster);
            long written = beginNewTerm(cluster);
            List<NodeId> nodes = List.copyOf(cluster.peers.keySet());
            Files.delete(files(cluster, nodes.get(0)).get(0).getPath());
            Files.delete(files(cluster, nodes.get(1)).get(1).getPath());
            Files.delete(lastFile(cluster, nodes.get(2)));

            assertThat(verify(cluster, nodes.get(0))).isEqualTo(FileVerdict.PENDING);
            assertThat(verify(cluster, nodes.get(1))).isEqualTo(FileVerdict.PENDING);
            assertThat(verify(cluster, nodes.get(2))).isEqualTo(FileVerdict.NEEDS_NEW_TERM);
            beginNewTerm(cluster);

            assertRepairedWithoutLoss(cluster, written);
        }
    }

    @Test
    void anEmptiedLastFileIsDamage() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            long written = appendEverywhere(cluster);
            NodeId node = cluster.peers.firstKey();
            Files.write(lastFile(cluster, node), new byte[0]);

            assertThat(verify(cluster, node)).isEqualTo(FileVerdict.NEEDS_NEW_TERM);
            beginNewTerm(cluster);

            assertRepairedWithoutLoss(cluster, written);
        }
    }

    @Test
    void aFileThatWasJustCreatedIsLeftAlone() throws IOException {
        Path created = Files.createFile(folder.resolve("log_inprogress_7"));

        assertThat(new StoredLog(folder).newestDamagedFile(6)).isEmpty();

        assertThat(created).exists();
    }

    @Test
    void aFileThatAFailedPurgeHasLeftBehindIsDeleted() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            appendEverywhere(cluster);
            beginNewTerm(cluster);
            long written = beginNewTerm(cluster);
            NodeId node = cluster.peers.firstKey();
            Path oldest = files(cluster, node).get(0).getPath();
            byte[] content = Files.readAllBytes(oldest);
            Files.delete(files(cluster, node).get(1).getPath());
            await().atMost(TIMEOUT).until(() -> verify(cluster, node) == FileVerdict.WHOLE && Files.notExists(oldest));
            Files.write(oldest, content);

            assertThat(verify(cluster, node)).isEqualTo(FileVerdict.PENDING);

            assertRepairedWithoutLoss(cluster, written);
        }
    }

    /** A reply numbers the commands that the rows hold, so a loss would show as a lower number. */
    private static void assertRepairedWithoutLoss(TestCluster cluster, long written) throws IOException {
        for (NodeId node : cluster.peers.keySet()) {
            await().atMost(TIMEOUT).until(() -> verify(cluster, node) == FileVerdict.WHOLE);
        }
        cluster.peers.keySet().forEach(cluster::stop);
        for (NodeId node : cluster.peers.keySet()) {
            cluster.start(node, LIMITS);
            assertThat(cluster.host(node).lifecycle().damaged()).isEmpty();
        }
        assertThat(appendEverywhere(cluster)).isGreaterThan(written);
        assertThat(cluster.fatal).isEmpty();
    }

    private static long beginNewTerm(TestCluster cluster) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> cluster.host(cluster.leader())
                        .transfer(TABLET, cluster.followers().get(0))
                        .join());
        return appendEverywhere(cluster);
    }

    /** Returns the number of the last command, once every replica has applied it. */
    private static long appendEverywhere(TestCluster cluster) {
        cluster.proposeAnywhere(1, ENTRY_BYTES);
        long number = cluster.proposeAnywhere();
        long index = cluster.appliedIndex(cluster.leader());
        await().atMost(TIMEOUT)
                .until(() -> cluster.peers.keySet().stream().allMatch(node -> cluster.appliedIndex(node) >= index));
        return number;
    }

    private static FileVerdict verify(TestCluster cluster, NodeId node) throws IOException {
        return cluster.host(node).copies().verifyLog(TABLET);
    }

    private static Path lastFile(TestCluster cluster, NodeId node) throws IOException {
        List<LogSegmentPath> files = files(cluster, node);
        return files.get(files.size() - 1).getPath();
    }

    private static List<LogSegmentPath> files(TestCluster cluster, NodeId node) throws IOException {
        return new StoredLog(cluster.host(node).lifecycle().folder(TABLET).resolve("current")).files();
    }
}
