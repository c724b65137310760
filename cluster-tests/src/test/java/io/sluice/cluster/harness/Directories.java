package io.sluice.cluster.harness;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Where clusters live: what an earlier run left behind must not be found by a new one. */
public final class Directories {
    private Directories() {}

    /** The files below a directory whose names match. A running node may delete some meanwhile. */
    public static List<Path> files(Path directory, String names) {
        List<Path> found = new ArrayList<>();
        for (File child : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            if (child.isDirectory()) {
                found.addAll(files(child.toPath(), names));
            } else if (child.getName().matches(names)) {
                found.add(child.toPath());
            }
        }
        return found;
    }

    /** Deletes a directory, if it is there, with all that is in it. */
    public static void delete(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory, e);
        }
    }
}
