package io.sluice.node.model.catalog;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys that stored data may be encrypted with, and that every node must therefore have.
 *
 * @param epoch counts the changes
 * @param ids their fingerprints; the last is the active key
 */
public record EncryptionKeys(long epoch, List<String> ids) {
    public static final EncryptionKeys NONE = new EncryptionKeys(0, List.of());

    public EncryptionKeys {
        ids = List.copyOf(ids);
    }

    public Optional<String> active() {
        return ids.stream().reduce((earlier, later) -> later);
    }

    public EncryptionKeys activating(String id) {
        return new EncryptionKeys(
                epoch + 1,
                Stream.concat(without(id).ids.stream(), Stream.of(id)).toList());
    }

    public EncryptionKeys without(String id) {
        return new EncryptionKeys(
                epoch + 1, ids.stream().filter(other -> !other.equals(id)).toList());
    }
}
