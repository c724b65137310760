package io.sluice.node.raft.ratis;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a start makes of folders that a killed process, a power failure or a full disk has left behind. */
class InterruptedCreationTest {
    private static final NodeId FIRST = new NodeId("n1");
    private static final NodeId SECOND = new NodeId("n2");
    private static final NodeId THIRD = new NodeId("n3");

    @TempDir
    private Path folder;

    @Test
    void replicasThatWereNotFinishedElectALeader() throws Exception {
        try (TestCluster cluster = new TestCluster(folder)) {
            Files.createDirectories(group(cluster, FIRST));
            Path second = Files.createDirectories(group(cluster, SECOND).resolve("current"));
            Files.writeString(second.resolve("raft-meta"), "term=0\nvotedFor=\n");
            Path third = Files.createDirectories(group(cluster, THIRD).resolve("current"));
            Files.writeString(third.resolve("raft-meta"), "term=3\nvotedFor=n3\n");
            Files.createFile(third.resolve("raft-meta.conf"));

            for (NodeId node : cluster.peers.keySet()) {
                cluster.start(node, LIMITS);
            }

            assertThat(cluster.proposeAnywhere()).isPositive();
            assertThat(cluster.fatal).isEmpty();
        }
    }

    @Test
    void aJoiningReplicaOpensWithEmptyFilesOfMembers() throws Exception {
        try (TestCluster cluster = new TestCluster(folder)) {
            Path log = Files.createDirectories(group(cluster, THIRD).resolve("current"));
            Files.createFile(log.resolve(VotersRecord.FILE));
            Files.createFile(log.resolve("raft-meta.bootstrap"));
            Files.writeString(cluster.directory(THIRD).resolve(TestCluster.TABLET + ".voters"), "n1\nn2\n");

            cluster.start(THIRD, LIMITS);

            assertThat(cluster.host(THIRD).lifecycle().exists(TestCluster.TABLET))
                    .isTrue();
            assertThat(cluster.host(THIRD).lifecycle().damaged()).isEmpty();
            assertThat(cluster.fatal).isEmpty();
        }
    }

    @Test
    void aReplicaIsMadeWhereAnEarlierAttemptLeftItsFolder() throws Exception {
        try (TestCluster cluster = new TestCluster(folder)) {
            for (NodeId node : cluster.peers.keySet()) {
                cluster.start(node, LIMITS);
            }
            Path log = Files.createDirectories(group(cluster, FIRST).resolve("current"));
            Files.createFile(log.resolve("raft-meta.bootstrap"));

            for (NodeId node : cluster.peers.keySet()) {
                cluster.host(node)
                        .create(TestCluster.TABLET, List.copyOf(cluster.peers.keySet()))
                        .join();
            }

            assertThat(cluster.proposeAnywhere()).isPositive();
        }
    }

    /** A killed process may have left entries in the page cache only, and this replica counts for a majority. */
    @Test
    void syncsTheEndOfTheLogBeforeTheReplicaTakesPart() throws Exception {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            assertThat(cluster.proposeAnywhere()).isPositive();
            cluster.close();

            List<RecordedEvent> syncs;
            try (Recording recording = new Recording()) {
                recording.enable("jdk.FileForce").withoutThreshold();
                recording.start();
                // Alone, so that nothing is appended.
                cluster.start(FIRST, LIMITS);
                recording.stop();
                Path events = folder.resolve("events.jfr");
                recording.dump(events);
                syncs = RecordingFile.readAllEvents(events);
            }

            assertThat(syncs)
                    .extracting(event -> event.getString("path"))
                    .anyMatch(path -> path.contains("log_inprogress_"));
        }
    }

    private static Path group(TestCluster cluster, NodeId node) {
        return cluster.directory(node)
                .resolve(new GroupIds("test").of(TestCluster.TABLET).getUuid().toString());
    }
}
