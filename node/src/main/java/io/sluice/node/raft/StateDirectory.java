package io.sluice.node.raft;

import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder of a replica's rows. Rows are stored in generations {@code g0}, {@code g1} and so on; the highest is
 * current. A fetched checkpoint is completed beside them and becomes the next generation by a single rename, so a crash
 * at any moment leaves either the old or the new state.
 */
final class StateDirectory {
    private static final String ROWS = "rows";
    private static final String INSTALLED = "installed";
    private static final String INCOMING = "incoming";
    private static final String OUTGOING = "outgoing-";

    private final Path root;

    private StateDirectory(Path root) {
        this.root = root;
    }

    /** Opens the folder, creating it if necessary, and removes leftovers of a crash. */
    static StateDirectory open(Path root) throws IOException {
        StateDirectory folder = new StateDirectory(root);
        Files.createDirectories(root);
        if (folder.generations().isEmpty()) {
            Files.createDirectories(folder.generation(0).resolve(ROWS));
        }
        folder.tidy();
        return folder;
    }

    /** Directory of the current rows. */
    Path rows() throws IOException {
        return generation(newest()).resolve(ROWS);
    }

    /** Position of the rows when they were installed from a checkpoint; empty if they never were. */
    Optional<LogPosition> installed() throws IOException {
        Path note = generation(newest()).resolve(INSTALLED);
        if (!Files.exists(note)) {
            return Optional.empty();
        }
        String[] parts = Files.readString(note).trim().split(":", 2);
        return Optional.of(new LogPosition(Long.parseLong(parts[0]), Long.parseLong(parts[1])));
    }

    /** Creates an empty directory for a checkpoint to be fetched. */
    Path newIncoming() throws IOException {
        StoreFiles.delete(root.resolve(INCOMING));
        return Files.createDirectories(root.resolve(INCOMING).resolve(ROWS));
    }

    /** Where fetches keep their complete files for the next attempt, also across a restart. */
    Path downloads() {
        return root.resolve("downloads");
    }

    void discardIncoming() throws IOException {
        StoreFiles.delete(root.resolve(INCOMING));
        StoreFiles.delete(downloads());
    }

    /** Fsyncs the fetched checkpoint, which must precede {@link #promote}. */
    void sealIncoming(LogPosition position) throws IOException {
        Path incoming = root.resolve(INCOMING);
        Files.writeString(incoming.resolve(INSTALLED), position + "\n");
        StoreFiles.sync(incoming);
    }

    /** Makes the fetched checkpoint the current state. No store may be open in this folder. */
    void promote() throws IOException {
        Path next = generation(newest() + 1);
        Files.move(root.resolve(INCOMING), next, StandardCopyOption.ATOMIC_MOVE);
        SmallFile.sync(root);
        discardIncoming();
        tidy();
    }

    /** Path for an outgoing checkpoint, on the same file system as the rows so that files can be hard-linked. */
    Path newOutgoing(long number) throws IOException {
        Path path = root.resolve(OUTGOING + number);
        StoreFiles.delete(path);
        return path;
    }

    private void tidy() throws IOException {
        long newest = newest();
        StoreFiles.delete(root.resolve(INCOMING));
        for (long number : generations()) {
            if (number < newest) {
                StoreFiles.delete(generation(number));
            }
        }
        try (Stream<Path> entries = Files.list(root)) {
            for (Path each : entries.filter(
                            path -> path.getFileName().toString().startsWith(OUTGOING))
                    .toList()) {
                StoreFiles.delete(each);
            }
        }
    }

    private Path generation(long number) {
        return root.resolve("g" + number);
    }

    private long newest() throws IOException {
        return generations().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    private List<Long> generations() throws IOException {
        try (Stream<Path> entries = Files.list(root)) {
            return entries.map(path -> path.getFileName().toString())
                    .filter(name -> name.matches("g[0-9]{1,18}"))
                    .map(name -> Long.valueOf(name.substring(1)))
                    .toList();
        }
    }

    /** Marks the current rows as a snapshot at this position, which needs no log before it. */
    void markInstalled(LogPosition position) throws IOException {
        SmallFile.write(generation(newest()).resolve(INSTALLED), position + "\n");
    }
}
