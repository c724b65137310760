package io.sluice.cluster.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

    /** A cluster of one node writes it when it stops in order. An empty file notes that it did not. */
    private static void make() throws IOException {
        Path fresh = ARCHIVE.resolveSibling("node-classes.jsa.new");
        Files.deleteIfExists(fresh);
        ClusterPlan one = new ClusterPlan(1, 512, Map.of(), Map.of(), false, Optional.empty(), Optional.empty());
        try (Cluster cluster = Cluster.start(one, TRAINING, writing(fresh))) {
            cluster.nodes().get(0).stop();
        }
        Directories.delete(TRAINING);
        Files.deleteIfExists(ARCHIVE);
        if (Files.exists(fresh)) {
            Files.move(fresh, ARCHIVE);
        } else {
            Files.createFile(ARCHIVE);
        }
    }
}
