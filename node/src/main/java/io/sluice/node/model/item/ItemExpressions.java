package io.sluice.node.model.item;

import java.util.SortedMap;

/**
 * Expressions in DynamoDB's grammar, with their placeholders.
 *
 * @param condition empty if it always holds
 * @param update empty if it changes nothing
 */
public record ItemExpressions(String condition, String update, SortedMap<String, String> names, Item values) {}
