package io.sluice.cluster.harness;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Packs a directory into a zip file, and unpacks it. */
public final class Zips {
    private Zips() {}

    public static void pack(Path directory, Predicate<Path> wanted, Path zip) throws IOException {
        try (FileSystem packed = FileSystems.newFileSystem(zip, Map.of("create", "true"))) {
            copy(directory, wanted, packed.getPath("/"));
        }
    }

    public static void unpack(Path zip, Path directory) throws IOException {
        try (FileSystem packed = FileSystems.newFileSystem(zip)) {
            copy(packed.getPath("/"), file -> true, directory);
        }
    }

    private static void copy(Path from, Predicate<Path> wanted, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(wanted).toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }
}
