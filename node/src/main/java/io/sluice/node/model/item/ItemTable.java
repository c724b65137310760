package io.sluice.node.model.item;

import io.sluice.node.model.TabletId;
import java.util.List;

/**
 * The definition and the size of a table of items.
 *
 * @param key the hash key; a range key is among the {@code TableSettings}
 */
public record ItemTable(
        String key, List<ItemIndex> indexes, boolean deletionProtected, long createdMillis, int items, long bytes) {
    /** Every cluster has it. One tablet for all tables makes a transaction one command. */
    public static final TabletId TABLET = new TabletId(1);

    public ItemTable {
        indexes = List.copyOf(indexes);
    }

    public ItemTable withIndexes(List<ItemIndex> changed) {
        return new ItemTable(key, changed, deletionProtected, createdMillis, items, bytes);
    }

    public ItemTable withDeletionProtected(boolean changed) {
        return new ItemTable(key, indexes, changed, createdMillis, items, bytes);
    }

    public ItemTable withCreatedMillis(long changed) {
        return new ItemTable(key, indexes, deletionProtected, changed, items, bytes);
    }

    public ItemTable withItems(int changed) {
        return new ItemTable(key, indexes, deletionProtected, createdMillis, changed, bytes);
    }

    public ItemTable withBytes(long changed) {
        return new ItemTable(key, indexes, deletionProtected, createdMillis, items, changed);
    }
}
