package io.sluice.cluster.storage;

import com.google.common.io.MoreFiles;
import io.sluice.api.v1.ActivateEncryptionKeyRequest;
import io.sluice.api.v1.EncryptionKeyStatus;
import io.sluice.api.v1.EncryptionServiceGrpc;
import io.sluice.client.SluiceClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;

/** Writes files of encryption keys. */
public final class KeyFiles {
    private KeyFiles() {}

    /** Appends a new key, and returns its line. */
    static String addKey(Path file) {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        String line = Base64.getEncoder().encodeToString(key) + "\n";
        try {
            MoreFiles.createParentDirectories(file);
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line;
    }

    static void removeKey(Path file, String line) throws IOException {
        Path edited = Files.writeString(
                file.resolveSibling("edited"), Files.readString(file).replace(line, ""));
        Files.move(edited, file, StandardCopyOption.ATOMIC_MOVE);
    }

    public static List<EncryptionKeyStatus> listed(SluiceClient client) {
        return client.services()
                .call(EncryptionServiceGrpc.getListEncryptionKeysMethod())
                .getKeysList();
    }

    /** Returns the key's id. An empty id stands for the last key in the file. */
    public static String activate(SluiceClient client, String id) {
        var request = ActivateEncryptionKeyRequest.newBuilder().setKeyId(id).build();
        return client.services()
                .call(EncryptionServiceGrpc.getActivateEncryptionKeyMethod(), request)
                .getKeyId();
    }
}
