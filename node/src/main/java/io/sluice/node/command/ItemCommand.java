package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.item.ExpressionWrite;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.node.model.item.TableSettings;
import java.util.List;
import java.util.Optional;

/** Commands of item tables. A table is named account/name; all live on one tablet. */
@Proto("item")
public sealed interface ItemCommand extends Command {
    <T, R> R accept(Rules<T, R> rules, T context);


    /** Visitor with one method per command. */
    interface Rules<T, R> {

        R createTable(CreateTable command, T context);

        R addIndex(AddIndex command, T context);

        R protect(Protect command, T context);

        R deleteTable(DeleteTable command, T context);

        R write(Write command, T context);

        R defineTable(DefineTable command, T context);

        R evaluate(Evaluate command, T context);
    }

    /** Creates an empty table. */
    record CreateTable(String table, ItemTable definition) implements ItemCommand {

        @Override
        public boolean addsData() {
            return true;
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.createTable(this, context);
        }
    }

    /** Adds an index. */
    record AddIndex(String table, ItemIndex index) implements ItemCommand {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.addIndex(this, context);
        }
    }

    /** Allows or forbids the deletion of a table. */
    record Protect(String table, boolean deletionProtected) implements ItemCommand {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.protect(this, context);
        }
    }

    /** Deletes a table and its items. */
    record DeleteTable(String table) implements ItemCommand {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.deleteTable(this, context);
        }
    }

    /**
     * Applies all writes or none.
     *
     * @param returnsItems whether the reply has the first item before and after
     */
    record Write(List<ItemWrite> writes, boolean returnsItems) implements ItemCommand {
        public Write {
            writes = List.copyOf(writes);
        }

        @Override
        public long rowBytesMax() {
            return (long) writes.size() * Item.HEAP_BYTES_MAX;
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.write(this, context);
        }
    }

    /**
     * Creates or changes a table.
     *
     * @param created empty if the table must exist
     * @param removed names of settings
     */
    record DefineTable(
            String table,
            Optional<ItemTable> created,
            TableSettings set,
            List<String> removed,
            List<ItemIndex> addedIndexes,
            List<String> removedIndexes,
            Optional<Boolean> deletionProtected)
            implements ItemCommand {

        @Override
        public boolean addsData() {
            return created.isPresent();
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.defineTable(this, context);
        }
    }

    /** Like {@link Write}, with any expressions. */
    record Evaluate(List<ExpressionWrite> writes, boolean returnsItems) implements ItemCommand {

        @Override
        public long rowBytesMax() {
            return (long) writes.size() * Item.HEAP_BYTES_MAX;
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.evaluate(this, context);
        }
    }
}
