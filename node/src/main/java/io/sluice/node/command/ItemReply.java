package io.sluice.node.command;

import java.util.List;

/** Replies of item tables. */
public sealed interface ItemReply extends Reply {
    <R> R accept(Visitor<R> visitor);

    @Override
    default <R> R match(Cases<R> cases) {
        return cases.item(this);
    }

    /** Visitor with one method per reply. */
    interface Visitor<R> {

        R described(Described reply);

        R tables(Tables reply);

        R page(Page reply);

        R written(Written reply);

        R conditionFailed(ConditionFailed reply);
    }

    /** A table. */
    record Described(ItemTable table) implements ItemReply {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.described(this);
        }
    }

    /** Names of tables, in order. */
    record Tables(List<String> names) implements ItemReply {
        public Tables {
            names = List.copyOf(names);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.tables(this);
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

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.page(this);
        }
    }

    /** An item before and after a write. */
    record Written(Item before, Item after) implements ItemReply {
        @Override
        public int carriedBytes() {
            return before.heapBytes() + after.heapBytes();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.written(this);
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

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.conditionFailed(this);
        }
    }
}
