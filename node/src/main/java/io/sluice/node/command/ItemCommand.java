package io.sluice.node.command;

import io.sluice.codegen.Proto;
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

    /** Creates an empty table. */
    record CreateTable(String table, ItemTable definition) implements ItemCommand {

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Adds an index. */
    record AddIndex(String table, ItemIndex index) implements ItemCommand {}

    /** Allows or forbids the deletion of a table. */
    record Protect(String table, boolean deletionProtected) implements ItemCommand {}

    /** Deletes a table and its items. */
    record DeleteTable(String table) implements ItemCommand {}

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
    }

    /** Like {@link Write}, with any expressions. */
    record Evaluate(List<ExpressionWrite> writes, boolean returnsItems) implements ItemCommand {

        @Override
        public long rowBytesMax() {
            return (long) writes.size() * Item.HEAP_BYTES_MAX;
        }
    }
}
