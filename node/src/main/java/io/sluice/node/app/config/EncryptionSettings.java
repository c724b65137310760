package io.sluice.node.app.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Settings of encryption at rest.
 *
 * @param keyFile the keys, the same on every node; empty for none
 * @param lostKeys ids of keys that the cluster uses, and that this node may run without
 */
public record EncryptionSettings(String keyFile, List<String> lostKeys) implements Section {
    public EncryptionSettings {
        lostKeys = List.copyOf(lostKeys);
        lostKeys.forEach(
                id -> RangeCheck.text("lostKeys", id, "[0-9a-f]{8}", "the id of a key, of 8 hexadecimal digits"));
    }

    static EncryptionSettings defaults() {
        return new EncryptionSettings("", List.of());
    }

    public Optional<Path> path() {
        return keyFile.isEmpty() ? Optional.empty() : Optional.of(Path.of(keyFile));
    }
}
