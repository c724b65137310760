package io.sluice.client.backup;

import com.google.common.hash.Hashing;
import io.sluice.api.v1.TieredObject;
import io.sluice.api.v1.TieredRange;
import io.sluice.objects.ObjectStore;
import java.io.IOException;
import java.util.Optional;

/** Reads objects of a tier, and compares them with what the cluster has recorded. */
final class TierObjects {
    private TierObjects() {}

    /** The content; empty if the object is missing or damaged. */
    static Optional<byte[]> read(ObjectStore store, TieredObject object) throws IOException {
        if (!object.getKey().matches("[\\w-]+(/[\\w-]+){3}")) {
            throw new IOException("an object of the tier has an invalid key");
        }
        try {
            return Optional.of(store.get(object.getKey()))
                    .filter(content -> object.getRangesList().stream().allMatch(range -> matches(content, range)));
        } catch (ObjectStore.Missing e) {
            return Optional.empty();
        }
    }

    private static boolean matches(byte[] content, TieredRange range) {
        return range.getOffset() + range.getSize() <= content.length
                && Hashing.crc32c()
                                .hashBytes(content, range.getOffset(), range.getSize())
                                .asInt()
                        == range.getCrc32C();
    }
}
