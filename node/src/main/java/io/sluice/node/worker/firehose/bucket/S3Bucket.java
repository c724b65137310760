package io.sluice.node.worker.firehose.bucket;

import com.google.common.base.Suppliers;
import io.sluice.objects.ObjectStore;
import java.io.IOException;
import java.util.function.Supplier;

/** A place in S3. Its client is made by the first delivery, because finding credentials may take seconds. */
public final class S3Bucket implements Bucket {
    private final Supplier<ObjectStore> store;

    public S3Bucket(Supplier<ObjectStore> open) {
        this.store = Suppliers.memoize(open::get);
    }

    @Override
    public void put(String key, byte[] content) throws IOException {
        store.get().put(key, content);
    }

    @Override
    public boolean has(String key) throws IOException {
        try {
            return store.get().get(key, 0, 1).length > 0;
        } catch (ObjectStore.Missing absent) {
            return false;
        }
    }
}
