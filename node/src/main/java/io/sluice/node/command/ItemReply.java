package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.node.model.item.TableSettings;
import java.util.List;

/** Replies of item tables. */
@Proto("item")
public sealed interface ItemReply extends Reply {

    /** A table. */
    record Described(ItemTable table) implements ItemReply {}

    /** Names of tables, in order. */
    record Tables(List<String> names) implements ItemReply {
        public Tables {
            names = List.copyOf(names);
        }
    }

    /**
     * Items that were found.
     *
     * @param last key after which the scan goes on; none at the end
     */
    record Page(List<Item> items, Item last) implements ItemReply {
        public Page {
            items = List.copyOf(items);
        }
    }

    /** An item before and after a write. */
    record Written(Item before, Item after) implements ItemReply {
        @Override
        public int carriedBytes() {
            return before.heapBytes() + after.heapBytes();
        }
    }

    /**
     * Nothing was written.
     *
     * @param failed positions of the writes whose conditions do not hold
     * @param item that of the first write
     */
    record ConditionFailed(List<Integer> failed, Item item) implements ItemReply {
        public ConditionFailed {
            failed = List.copyOf(failed);
        }

        @Override
        public boolean isKept() {
            return false;
        }
    }

    /** A table with its settings. */
    record Configured(ItemTable table, TableSettings settings) implements ItemReply {
        /** The hash key, and the range key if there is one. */
        public List<String> key() {
            return settings.keyOf(table);
        }

        @Override
        public int carriedBytes() {
            return settings.heapBytes();
        }
    }

    /**
     * Items whose time to live is over.
     *
     * @param deletes each on the condition that the time has not changed
     * @param next the row at which to go on; after the last, the first again
     */
    record Expired(List<ItemWrite> deletes, String next) implements ItemReply {}
}
