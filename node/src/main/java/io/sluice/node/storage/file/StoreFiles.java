package io.sluice.node.storage.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Copies, syncs and deletes the directories of closed stores and checkpoints. */
public final class StoreFiles {
    public static final String SEGMENT_SUFFIX = ".seg";

    /** Attempts to list a folder whose files are being deleted concurrently; the second one nearly always succeeds. */
    private static final int WALKS_MAX = 1_000;

    private StoreFiles() {}

    /** The entries of a directory, ordered by name. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    /** Whether a file of a checkpoint has the same content in later checkpoints, unless it is repaired. */
    public static boolean isImmutable(Path file) {
        return Stream.of(RocksFiles.TABLE_SUFFIX, RocksFiles.BLOB_SUFFIX, SEGMENT_SUFFIX)
                .anyMatch(file.toString()::endsWith);
    }

    /** Whether a file has a second name, as in a checkpoint, so that deleting it frees nothing. */
    public static boolean isShared(Path file) {
        try {
            return (Integer) Files.getAttribute(file, "unix:nlink") > 1;
        } catch (IOException deleted) {
            return false;
        }
    }

    /** Copies a store. Files that never change become hard links if both are on one file system. */
    public static void copy(Path store, Path target) throws IOException {
        Files.createDirectories(target);
        boolean links = isOneMount(store, target);
        for (Path file : list(store)) {
            String name = file.getFileName().toString();
            if (links && isImmutable(file)) {
                Files.createLink(target.resolve(name), file);
            } else {
                Files.copy(file, target.resolve(name));
            }
        }
    }

    /** The size of the files below a directory; one with several names counts once. */
    public static long bytes(Path directory) throws IOException {
        Set<Object> seen = new HashSet<>();
        long bytes = 0;
        for (Path each : walk(directory)) {
            try {
                BasicFileAttributes file = Files.readAttributes(each, BasicFileAttributes.class);
                bytes += seen.add(Objects.requireNonNullElse(file.fileKey(), each)) ? file.size() : 0;
            } catch (NoSuchFileException vanished) {
                // Deleted since it was listed.
            }
        }
        return bytes;
    }

    /** Fsyncs a directory with all that it contains. */
    public static void sync(Path directory) throws IOException {
        for (Path each : walk(directory)) {
            try {
                SmallFile.sync(each);
            } catch (NoSuchFileException vanished) {
                // Deleted by RocksDB, so not needed.
            }
        }
    }

    /** Deletes a directory with all that it contains, if it exists. */
    public static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            for (Path each :
                    walk(directory).stream().sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(each);
            }
        }
    }

    /** RocksDB deletes files at a limited rate, so some disappear after their store was closed. */
    private static List<Path> walk(Path directory) throws IOException {
        for (int tries = 1; ; tries++) {
            try (Stream<Path> all = Files.walk(directory)) {
                return all.toList();
            } catch (UncheckedIOException e) {
                if (tries == WALKS_MAX || !(e.getCause() instanceof NoSuchFileException)) {
                    throw e.getCause();
                }
            }
        }
    }

    private static boolean isOneMount(Path one, Path other) throws IOException {
        try {
            return Files.getFileStore(one).equals(Files.getFileStore(other));
        } catch (IOException noMountPointInChroot) {
            return Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
        }
    }
}
