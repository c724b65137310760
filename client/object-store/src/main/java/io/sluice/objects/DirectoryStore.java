package io.sluice.objects;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Objects as files that only their owner can read. */
public record DirectoryStore(Path root) implements ObjectStore {
    private static final String UNFINISHED = ".unfinished";

    @Override
    public void put(String key, byte[] content) throws IOException {
        Path file = root.resolve(key);
        Path folder = folderOf(file);
        createFolder(folder);
        Path fresh = Files.createTempFile(folder, file.getFileName() + ".", UNFINISHED);
        try {
            Files.write(fresh, content);
            sync(fresh);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(fresh);
        }
        sync(folder);
    }

    @Override
    public byte[] get(String key) throws IOException {
        return get(key, 0, BYTES_MAX);
    }

    @Override
    public byte[] get(String key, long offset, int length) throws IOException {
        try (FileChannel file = FileChannel.open(root.resolve(key))) {
            byte[] content = new byte[(int) Math.max(0, Math.min(length, file.size() - offset))];
            new DataInputStream(Channels.newInputStream(file.position(offset))).readFully(content);
            return content;
        } catch (NoSuchFileException e) {
            throw new Missing(key + " is missing in " + root, e);
        }
    }

    @Override
    public List<String> list(String folder) throws IOException {
        try (Stream<Path> files = Files.list(root.resolve(folder))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.endsWith(UNFINISHED))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    @Override
    public void delete(String key) throws IOException {
        Path file = root.resolve(key);
        if (!Files.deleteIfExists(file) && Files.isDirectory(folderOf(file))) {
            // Its writer may have been killed.
            try (var parts = Files.newDirectoryStream(folderOf(file), file.getFileName() + ".*" + UNFINISHED)) {
                for (Path part : parts) {
                    Files.deleteIfExists(part);
                }
            }
        }
    }

    /** Creates a folder and its parents so that they survive a power failure. */
    public static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolder(folderOf(folder));
            Files.createDirectories(folder);
            sync(folderOf(folder));
        }
    }

    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    public static Path folderOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }
}
