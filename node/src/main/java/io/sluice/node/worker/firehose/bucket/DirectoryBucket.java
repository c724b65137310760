package io.sluice.node.worker.firehose.bucket;

import com.google.common.net.PercentEscaper;
import io.sluice.objects.DirectoryStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * Objects as files for other programs: the umask, which the launcher closes to other users, decides who may read them.
 * Unfinished ones are in a folder apart.
 *
 * @param creates whether a missing directory is created. A configured one is not, because its mount may be lost.
 */
public record DirectoryBucket(Path root, boolean creates) implements Bucket {
    private static final Duration ABANDONED = Duration.ofMinutes(10);
    private static final PercentEscaper ESCAPER = new PercentEscaper("/-_.", false);

    @Override
    public void put(String key, byte[] content) throws IOException {
        Path file = fileOf(key);
        Path folder = DirectoryStore.folderOf(file);
        Path fresh = staging().resolve(UUID.randomUUID().toString());
        try {
            Files.write(fresh, content);
            DirectoryStore.sync(fresh);
            DirectoryStore.createFolder(folder);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(fresh);
        }
        DirectoryStore.sync(folder);
    }

    /** The file's writer may have died before it synced the folders. */
    @Override
    public boolean has(String key) throws IOException {
        Path file = fileOf(key);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        for (Path folder = file.getParent(); folder != null && folder.startsWith(root); folder = folder.getParent()) {
            DirectoryStore.sync(folder);
        }
        return true;
    }

    /** By way of a URI, names are in UTF-8 whatever the locale of the process. */
    private Path fileOf(String key) throws IOException {
        Optional<String> problem = KeyRules.problem(key);
        if (problem.isPresent()) {
            throw new IOException("a key " + problem.get());
        }
        if (creates) {
            DirectoryStore.createFolder(root);
        }
        if (!Files.isDirectory(root)) {
            throw new IOException("the directory " + root + " does not exist");
        }
        return Path.of(URI.create(root.toUri().toString().replaceFirst("/?$", "/") + ESCAPER.escape(key)));
    }

    /** Also deletes what killed nodes have left. A writer whose file is deleted fails, and tries again. */
    private Path staging() throws IOException {
        Path staging = Files.createDirectories(root.resolve(KeyRules.STAGING));
        try (var files = Files.newDirectoryStream(staging)) {
            for (Path file : files) {
                if (file.toFile().lastModified() < System.currentTimeMillis() - ABANDONED.toMillis()) {
                    Files.deleteIfExists(file);
                }
            }
        }
        return staging;
    }
}
