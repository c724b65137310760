package io.sluice.node.storage;

import io.sluice.node.storage.file.StoreFailure;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the space of deleted rows in all stores of the node, on its own thread. It takes one after the other, so that
 * no two count on the same free space.
 */
final class Upkeep implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);
    private static final long PERIOD_MILLIS = 5_000;

    private final Set<Reclaimable> stores = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread made = new Thread(task, "store-upkeep");
        made.setDaemon(true);
        return made;
    });

    Upkeep() {
        var unused = thread.scheduleWithFixedDelay(this::round, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    void add(Reclaimable store) {
        stores.add(store);
    }

    void remove(Reclaimable store) {
        stores.remove(store);
    }

    long garbageBytes(Path folder) {
        return stores.stream()
                .filter(store -> store.directory().startsWith(folder))
                .mapToLong(store -> store.garbageBytes().getAsLong())
                .sum();
    }

    private void round() {
        for (Reclaimable store : stores) {
            try {
                store.reclaim().run();
            } catch (StoreFailure e) {
                // The store was closed or has failed. Its writer sees the same failure and handles it.
                if (stores.contains(store)) {
                    LOG.warn("cannot reclaim disk space, will retry", e);
                }
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** A store that can give back the space of deleted rows. */
    record Reclaimable(Path directory, LongSupplier garbageBytes, Runnable reclaim) {}
}
