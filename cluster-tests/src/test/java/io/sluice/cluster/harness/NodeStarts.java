package io.sluice.cluster.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;

/** Counts the starts of nodes, which are the largest cost of the tests. {@code mvnw} prints the count. */
public final class NodeStarts {
    /** A line for each start. A file, because some tests run in a process of their own. */
    private static final Path FILE = Path.of("target", "node-starts.txt");

    private NodeStarts() {}

    static void add(Path log, long starts) {
        try {
            Files.write(
                    FILE,
                    Collections.nCopies((int) starts, log.toString()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + FILE, e);
        }
    }

    /** Counts the starts that the log of a launcher's node tells of. */
    public static void addFrom(Path log, String text) {
        add(log, text.lines().filter(line -> line.contains("node started")).count());
    }
}
