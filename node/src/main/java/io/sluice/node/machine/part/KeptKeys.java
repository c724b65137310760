package io.sluice.node.machine.part;

import io.sluice.node.machine.work.CleanupBudget;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.sendkey.KeysCount;
import io.sluice.node.state.sendkey.SendKeyRow;
import io.sluice.node.state.sendkey.SendKeyTables;
import io.sluice.node.state.sendkey.SendKeysDueRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The idempotency keys of one queue or topic during one command. A key is ignored once its window is over by running
 * time, even before it is removed. An index by expiry limits the cost of removing keys to those removed.
 */
public final class KeptKeys {
    private final Owner owner;
    private final ResourceId resource;
    private final Tx tx;
    private final long runningMillis;
    private final CleanupBudget cleanup;
    private final SortedMap<Long, List<String>> added = new TreeMap<>();

    /** Stores the counters of the keys with its own. */
    public interface Owner {
        KeysCount keys();

        void setKeys(KeysCount keys);
    }

    public KeptKeys(Owner owner, ResourceId resource, Tx tx, long runningMillis, CleanupBudget cleanup) {
        this.owner = owner;
        this.resource = resource;
        this.tx = tx;
        this.runningMillis = runningMillis;
        this.cleanup = cleanup;
    }

    /** Empty unless the key is in its window. */
    public Optional<SendKeyRow> find(String name) {
        return tx.get(SendKeyTables.KEYS, key(name)).filter(row -> row.untilMillis() > runningMillis);
    }

    /** Whether the key has no row, not even one whose window is over. */
    public boolean isNew(String name) {
        return tx.get(SendKeyTables.KEYS, key(name)).isEmpty();
    }

    /** The running time at which a window ends that begins now. */
    public long endMillis(long windowMillis) {
        return runningMillis + windowMillis;
    }

    public void put(String name, SendKeyRow row) {
        KeysCount keys = owner.keys();
        owner.setKeys(new KeysCount(
                keys.next(), keys.count() + (isNew(name) ? 1 : 0), Math.min(keys.floorMillis(), row.untilMillis())));
        tx.put(SendKeyTables.KEYS, key(name), row);
        added.computeIfAbsent(row.untilMillis(), unused -> new ArrayList<>()).add(name);
    }

    /** Writes the expiry index of the keys that this command added, and removes a bounded number of expired keys. */
    public void save() {
        if (added.isEmpty()) {
            return;
        }
        long next = owner.keys().next();
        for (Map.Entry<Long, List<String>> one : added.entrySet()) {
            tx.insert(SendKeyTables.DUE, due(one.getKey(), next++), new SendKeysDueRow(one.getValue()));
        }
        owner.setKeys(new KeysCount(next, owner.keys().count(), owner.keys().floorMillis()));
        added.clear();
        forget(Limits.KEYS_FORGOTTEN_PER_SEND_MAX);
    }

    /** Removes expired keys, about as many as the entry and this limit allow. */
    public void forget(int countMax) {
        if (owner.keys().floorMillis() > runningMillis) {
            return;
        }
        int limit = cleanup.limit(countMax);
        List<Keys.Due> over = new ArrayList<>();
        List<String> names = new ArrayList<>();
        long[] floor = {Long.MAX_VALUE};
        tx.scan(SendKeyTables.DUE, due(owner.keys().floorMillis(), 0), due(Long.MAX_VALUE, -1L), (due, row) -> {
            if (due.dueMillis() > runningMillis || names.size() >= limit) {
                floor[0] = due.dueMillis();
                return false;
            }
            over.add(due);
            names.addAll(row.keys());
            return true;
        });
        cleanup.spend(names.size());
        long forgotten = 0;
        for (String name : names) {
            // A key that was used again after its window has a later row in the index.
            if (tx.get(SendKeyTables.KEYS, key(name))
                    .filter(row -> row.untilMillis() <= runningMillis)
                    .isPresent()) {
                tx.delete(SendKeyTables.KEYS, key(name));
                forgotten++;
            }
        }
        over.forEach(due -> tx.delete(SendKeyTables.DUE, due));
        owner.setKeys(new KeysCount(owner.keys().next(), owner.keys().count() - forgotten, floor[0]));
    }

    /** Removes all keys of a purged or deleted resource. */
    public static void clear(ResourceId resource, Tx tx) {
        ResourceId next = new ResourceId(resource.value() + 1);
        tx.deleteRange(SendKeyTables.KEYS, new Keys.TextIn(resource, ""), new Keys.TextIn(next, ""));
        tx.deleteRange(SendKeyTables.DUE, new Keys.Due(resource, 0, 0), new Keys.Due(next, 0, 0));
    }

    private Keys.TextIn key(String name) {
        return new Keys.TextIn(resource, name);
    }

    private Keys.Due due(long millis, long number) {
        return new Keys.Due(resource, millis, number);
    }
}
