package io.sluice.node.model.catalog;

import io.sluice.codegen.Proto;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.stream.Stream;

/**
 * The way of a queue from one tablet to another, as the catalog knows it. A cluster runs one at a time.
 *
 * @param number greater than that of every earlier one, also across a restore
 * @param totalBytes what the queue stored at the beginning
 * @param reason why it is cancelled; otherwise empty
 */
public record Relocation(
        long number,
        ResourceId resource,
        @Proto(inline = true) ResourceName name,
        TabletId source,
        TabletId target,
        long totalBytes,
        State state,
        String reason) {
    /** The most by which the log times of source and target may differ. */
    public static final long LOG_TIME_DIFFERENCE_MILLIS_MAX = 1_000;

    /** The numbers are written to disk and never change. */
    public enum State {
        RUNNING(1),
        /** Somebody wants it to end. It still completes if the source has offered the queue already. */
        CANCELLING(2),
        COMPLETED(3),
        CANCELLED(4);

        private final int number;

        State(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        public static State of(int number) {
            return Stream.of(values())
                    .filter(state -> state.number == number)
                    .findFirst()
                    .orElseThrow();
        }
    }

    public boolean isActive() {
        return state == State.RUNNING || state == State.CANCELLING;
    }

    public Relocation in(State next, String why) {
        return new Relocation(number, resource, name, source, target, totalBytes, next, why);
    }
}
