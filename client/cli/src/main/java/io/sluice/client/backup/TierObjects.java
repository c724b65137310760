package io.sluice.client.backup;

import com.google.common.hash.Hashing;
import io.sluice.api.v1.TieredObject;
import io.sluice.api.v1.TieredRange;
import io.sluice.objects.ObjectStore;
import io.sluice.objects.TierLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reads and writes objects of a tier, and compares them with what the cluster has recorded. */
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

    /** Stores a copy and reads it back. A damaged one is deleted, because nodes check a new store only by its names. */
    static void write(ObjectStore store, TieredObject object, byte[] content) throws IOException {
        store.put(object.getKey(), content);
        if (read(store, object).isEmpty()) {
            store.delete(object.getKey());
            throw new IOException("the new store has lost or damaged the copy of " + object.getKey());
        }
    }

    /** Without them the owner would delete in the new store what a cluster that moves later still reads. */
    static void copyLeases(ObjectStore from, ObjectStore to, String folder) throws IOException {
        List<String> present = to.list(TierLayout.leases(folder));
        for (String cluster : from.list(TierLayout.leases(folder))) {
            String key = TierLayout.leases(folder) + "/" + cluster;
            byte[] lease = from.get(key);
            if (!present.contains(cluster) || endMillis(lease) > endMillis(to.get(key))) {
                to.put(key, lease);
            }
        }
    }

    private static long endMillis(byte[] lease) {
        return TierLayout.leaseEndMillis(new String(lease, StandardCharsets.UTF_8));
    }

    private static boolean matches(byte[] content, TieredRange range) {
        return range.getOffset() + range.getSize() <= content.length
                && Hashing.crc32c()
                                .hashBytes(content, range.getOffset(), range.getSize())
                                .asInt()
                        == range.getCrc32C();
    }
}
