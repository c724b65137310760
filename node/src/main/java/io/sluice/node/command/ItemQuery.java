package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemExpressions;
import java.util.List;

/** Queries of item tables. A table is named account/name; all live on one tablet. */
@Proto("item")
public sealed interface ItemQuery extends Query {
    <T, R> R accept(Rules<T, R> rules, T context);


    /** Visitor with one method per query. */
    interface Rules<T, R> {

        R describe(Describe query, T context);

        R listTables(ListTables query, T context);

        R get(Get query, T context);

        R scan(Scan query, T context);

        R describeSettings(DescribeSettings query, T context);

        R select(Select query, T context);

        R findExpired(FindExpired query, T context);
    }

    /** Reads the definition of a table. */
    record Describe(String table) implements ItemQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.describe(this, context);
        }
    }

    /** Lists the tables of an account. */
    record ListTables(String account) implements ItemQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listTables(this, context);
        }
    }

    /** Reads one item. */
    record Get(String table, Item key) implements ItemQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.get(this, context);
        }
    }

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

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.scan(this, context);
        }
    }

    /** Reads a table with its settings. */
    record DescribeSettings(String table) implements ItemQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.describeSettings(this, context);
        }
    }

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
            implements ItemQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.select(this, context);
        }
    }

    /** Looks through some rows of all tables for items whose time to live is over. The first row is "". */
    record FindExpired(String from) implements ItemQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.findExpired(this, context);
        }
    }
}
