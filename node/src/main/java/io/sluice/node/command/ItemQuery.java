package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemExpressions;
import java.util.List;

/** Queries of item tables. A table is named account/name; all live on one tablet. */
@Proto("item")
public sealed interface ItemQuery extends Query {

    /** Reads the definition of a table. */
    record Describe(String table) implements ItemQuery {}

    /** Lists the tables of an account. */
    record ListTables(String account) implements ItemQuery {}

    /** Reads one item. */
    record Get(String table, Item key) implements ItemQuery {}

    /**
     * Reads items in the order of their keys.
     *
     * @param after key of the last item of the page before
     */
    record Scan(String table, Item after, List<ItemCondition> conditions, int segment, int segments, int countMax)
            implements ItemQuery {
        public Scan {
            conditions = List.copyOf(conditions);
        }
    }

    /** Reads a table with its settings. */
    record DescribeSettings(String table) implements ItemQuery {}

    /**
     * Reads the items that meet a key condition, in the order of the range key.
     *
     * @param key the key attributes of the table or of an index
     * @param after key of the last item of the page before
     */
    record Select(
            String table,
            List<String> key,
            ItemExpressions selection,
            Item after,
            boolean descending,
            int countMax,
            boolean scans)
            implements ItemQuery {}

    /** Looks through some rows of all tables for items whose time to live is over. The first row is "". */
    record FindExpired(String from) implements ItemQuery {}
}
