package io.sluice.node.model.catalog;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The keys that stored data may be encrypted with, and that every node must therefore have.
 *
 * @param epoch counts the changes
 * @param ids their fingerprints; the last is the active key
 * @param retiredByForce keys that nodes may lack, though stored data may need them
 */
public record EncryptionKeys(long epoch, List<String> ids, List<String> retiredByForce) {
    public static final EncryptionKeys NONE = new EncryptionKeys(0, List.of());

    public EncryptionKeys {
        ids = List.copyOf(ids);
        retiredByForce = List.copyOf(retiredByForce);
    }

    public EncryptionKeys(long epoch, List<String> ids) {
        this(epoch, ids, List.of());
    }

    /** All keys that stored data may need. */
    public List<String> needed() {
        return Stream.concat(retiredByForce.stream(), ids.stream()).toList();
    }

    public Optional<String> active() {
        return ids.stream().reduce((earlier, later) -> later);
    }

    public EncryptionKeys activating(String id) {
        return new EncryptionKeys(
                epoch + 1,
                Stream.concat(without(id).ids.stream(), Stream.of(id)).toList(),
                without(id).retiredByForce);
    }

    public EncryptionKeys without(String id) {
        return keeping(other -> !other.equals(id));
    }

    public EncryptionKeys keeping(Predicate<String> kept) {
        return new EncryptionKeys(
                epoch + 1,
                ids.stream().filter(kept).toList(),
                retiredByForce.stream().filter(kept).toList());
    }

    public EncryptionKeys retiringByForce(String id) {
        return new EncryptionKeys(
                epoch + 1,
                without(id).ids,
                Stream.concat(retiredByForce.stream(), ids.stream().filter(id::equals))
                        .toList());
    }
}
