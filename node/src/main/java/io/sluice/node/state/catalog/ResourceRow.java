package io.sluice.node.state.catalog;

import io.sluice.codegen.Proto;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;

/**
 * A resource: its name, its tablet and its lifecycle state.
 *
 * @param relocation number of the one that has brought it to its tablet; 0 for none
 */
public record ResourceRow(@Proto(inline = true) ResourceName name, TabletId tablet, State state, long relocation) {
    public ResourceRow(ResourceName name, TabletId tablet, State state) {
        this(name, tablet, state, 0);
    }

    /** Lifecycle state. The numbers are written to disk and never change. */
    public enum State {
        /** Has a number and a tablet; the tablet may already know it. */
        RESERVED(1),
        /** Visible to users. */
        ACTIVE(2),
        /** No longer visible to users; its rows may still exist. */
        RETIRED(3);

        private final int number;

        State(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        static State of(int number) {
            for (State state : values()) {
                if (state.number == number) {
                    return state;
                }
            }
            throw new IllegalStateException("no resource state has the number " + number);
        }
    }
}
