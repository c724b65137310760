package io.sluice.node.model.item;

/**
 * A write of one item that an {@link ItemWrite} cannot express.
 *
 * @param item the whole item for PUT, otherwise its key
 */
public record ExpressionWrite(String table, ItemAction action, Item item, ItemExpressions expressions) {}
