package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An archive of the classes that a node loads, as the launcher makes it. With it a node starts with a third of the
 * work. A cluster of its own writes it, before the first cluster of a run.
 */
final class ClassArchive {
    private static final Path ARCHIVE = Path.of("target", "node-classes.jsa").toAbsolutePath();
    private static final Path UNFINISHED = ARCHIVE.resolveSibling("node-classes.jsa.new");
    private static final String NAME = "class-archive";
    private static final Path DIRECTORY = Path.of("target", "clusters", NAME);

    private ClassArchive() {}

    /** Options of the JVM that use the archive; none while there is no archive of this build. */
    static List<String> options() {
        return isStale() ? List.of() : quiet("-XX:SharedArchiveFile=" + ARCHIVE);
    }

    /** Writes the archive unless it is current, or the run starts too few nodes to repay that. */
    static synchronized void writeIfWanted() throws IOException {
        if (Boolean.getBoolean("sluice.class.archive") && isStale()) {
            try (Cluster cluster = Cluster.prepare(ClusterPlan.ofThree(), DIRECTORY, "n")) {
                startAndWrite(cluster);
            }
            Directories.delete(DIRECTORY);
        }
    }

    /** Starts the nodes and gives them some work. Then the first one stops, which writes the archive. */
    private static void startAndWrite(Cluster cluster) throws IOException {
        Files.deleteIfExists(UNFINISHED);
        NodeProcess writer = cluster.node(1);
        writer.start(quiet("-XX:ArchiveClassesAtExit=" + UNFINISHED));
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitLed();
        Leaders.gather(cluster, writer);
        useEveryService(cluster);
        if (writer.stop()) {
            // Without the archive all tests would pass, only much later.
            assertThat(UNFINISHED)
                    .as("the archive of classes; see %s", writer.log())
                    .exists();
            Files.move(UNFINISHED, ARCHIVE, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static void useEveryService(Cluster cluster) {
        try (SluiceClient client = cluster.client()) {
            String queue = client.queues().createQueue(NAME);
            client.topics().createTopic(NAME);
            client.topics().subscribe(NAME, NAME, Map.of());
            client.topics().publish(NAME, TopicMessage.of("message"));
            Topics.drain(client, NAME, queue);
            new NumberedRecords(client, NAME, 4).put();
            cluster.nodes().forEach(cluster::isReady);
            cluster.awaitConverged();
        }
    }

    private static List<String> quiet(String option) {
        return List.of(option, "-Xshare:auto", "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
    }

    private static boolean isStale() {
        Path jar = Path.of(Objects.requireNonNull(System.getProperty("sluice.node.jar"), "sluice.node.jar"));
        return ARCHIVE.toFile().lastModified() < jar.toFile().lastModified();
    }
}
