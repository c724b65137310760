package io.sluice.client.backup;

import java.io.IOException;
import java.io.InputStream;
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
record DirectoryStore(Path root) implements ObjectStore {
    private static final String UNFINISHED = ".unfinished";

    @Override
    public void put(String key, byte[] content) throws IOException {
        Path file = root.resolve(key);
        Path folder = folderOf(file);
        createFolder(folder);
        Path fresh = Files.createTempFile(folder, "", UNFINISHED);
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
        try (InputStream in = Files.newInputStream(root.resolve(key))) {
            return in.readNBytes(BYTES_MAX);
        } catch (NoSuchFileException e) {
            throw new IOException(key + " is missing in " + root, e);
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
        Files.deleteIfExists(root.resolve(key));
    }

    /** Creates a folder and its parents so that they survive a power failure. */
    static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolder(folderOf(folder));
            Files.createDirectories(folder);
            sync(folderOf(folder));
        }
    }

    static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    static Path folderOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }
}
