package io.sluice.node.edge.keys;

import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;

/** Creates the files with a node's own secrets. */
public final class SecretFiles {
    private SecretFiles() {}

    /**
     * Writes a line with the prefix and a new secret, readable by its owner only. It writes a temporary file and links
     * it, so that nodes that share the path and start together all read the same, complete secret.
     */
    public static void createIfMissing(Path file, String prefix, SecureRandom random) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        Path aside = Files.createTempFile(file.toAbsolutePath().getParent(), file.getFileName() + ".", "");
        try {
            Files.writeString(
                    aside, prefix + NewKeys.secret(random) + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.createLink(file, aside);
            SmallFile.syncFolderOf(file);
        } catch (FileAlreadyExistsException another) {
            // Another node on this machine created the file first; its secret is used.
            return;
        } finally {
            Files.deleteIfExists(aside);
        }
    }
}
