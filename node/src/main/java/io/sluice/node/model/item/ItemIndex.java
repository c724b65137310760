package io.sluice.node.model.item;

import java.util.List;

/**
 * A secondary index. It has no rows: a query scans the table.
 *
 * @param key its hash key, and perhaps a range key
 * @param keysOnly whether queries leave out the other attributes
 */
public record ItemIndex(String name, List<String> key, boolean keysOnly) {
    public ItemIndex {
        key = List.copyOf(key);
    }
}
