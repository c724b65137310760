package io.sluice.cluster.harness;

import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Archives of the classes that a node and the command line load, as the launcher makes them. With one a node starts
 * with a third of the work, and the tests start a node some hundred times.
 */
final class ClassArchive {
    private static final Path ARCHIVE = Path.of("target", "node-classes.jsa").toAbsolutePath();
    private static final Path COMMAND_LINE = ARCHIVE.resolveSibling("cli-classes.jsa");
    private static final Path TRAINING = Path.of("target", "clusters", "class-archive");

    private ClassArchive() {}

    /** Options of the JVM that use the archive, which is made before if need be; none where it could not be made. */
    static synchronized List<String> options() throws IOException {
        if (isStale(ARCHIVE, "sluice.node.jar")) {
            make();
        }
        return Files.size(ARCHIVE) == 0 ? List.of() : using(ARCHIVE);
    }

    /** The same for the command line. {@code training} runs a command with the options that it is given. */
    static synchronized List<String> commandLineOptions(Consumer<List<String>> training) {
        if (isStale(COMMAND_LINE, "sluice.cli.jar")) {
            training.accept(writing(COMMAND_LINE));
        }
        return using(COMMAND_LINE);
    }

    private static List<String> using(Path archive) {
        return List.of("-XX:SharedArchiveFile=" + archive, "-Xshare:auto", "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
    }

    private static List<String> writing(Path archive) {
        return List.of("-XX:ArchiveClassesAtExit=" + archive, "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
    }

    private static boolean isStale(Path archive, String jarProperty) {
        Path jar = Path.of(Objects.requireNonNull(System.getProperty(jarProperty), jarProperty));
        return archive.toFile().lastModified() < jar.toFile().lastModified();
    }

    /** A node of a cluster that has done some work writes it when it stops. An empty file notes that it did not. */
    private static void make() throws IOException {
        Path fresh = ARCHIVE.resolveSibling("node-classes.jsa.new");
        Files.deleteIfExists(fresh);
        try (Cluster cluster = Cluster.start(ClusterPlan.ofThree(), TRAINING, writing(fresh))) {
            train(cluster).stop();
        }
        Directories.delete(TRAINING);
        Files.deleteIfExists(ARCHIVE);
        if (Files.exists(fresh)) {
            Files.move(fresh, ARCHIVE);
        } else {
            Files.createFile(ARCHIVE);
        }
    }

    /** Uses a queue, a topic and a stream, and returns the node that has loaded the most classes for it. */
    private static NodeProcess train(Cluster cluster) {
        try (SluiceClient client = cluster.client()) {
            String queue = client.queues().createQueue("training");
            client.topics().createTopic("training");
            client.topics().subscribe("training", "training", Map.of());
            client.topics().publish("training", TopicMessage.of("message"));
            Topics.drain(client, "training", queue);
            new NumberedRecords(client, "training", 4).put();
            cluster.nodes().forEach(cluster::isReady);
            cluster.awaitConverged();
            return cluster.leaderOf(queue);
        }
    }
}
