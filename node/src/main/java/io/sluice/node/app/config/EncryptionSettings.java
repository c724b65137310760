package io.sluice.node.app.config;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Settings of encryption at rest.
 *
 * @param keyFile the keys, the same on every node; empty for none
 */
public record EncryptionSettings(String keyFile) implements Section {
    static EncryptionSettings defaults() {
        return new EncryptionSettings("");
    }

    public Optional<Path> path() {
        return keyFile.isEmpty() ? Optional.empty() : Optional.of(Path.of(keyFile));
    }
}
