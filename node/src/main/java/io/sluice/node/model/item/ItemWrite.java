package io.sluice.node.model.item;

import java.util.List;

/**
 * A conditional write of one item.
 *
 * @param item the whole item for PUT, otherwise its key
 * @param conditions all must hold
 * @param assigned for UPDATE; an empty value removes the attribute
 * @param added for UPDATE, numbers to add
 */
public record ItemWrite(
        String table, ItemAction action, Item item, List<ItemCondition> conditions, Item assigned, Item added) {
    public ItemWrite {
        conditions = List.copyOf(conditions);
    }
}
