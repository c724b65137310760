package io.sluice.node.state.tablet;

import io.sluice.node.model.ResourceId;
import java.util.stream.Stream;

/**
 * The last relocation that a tablet took part in. Whatever has a lower number is late, and changes nothing.
 *
 * @param parts how many the source has sent, or the target has taken
 * @param heldUntilMillis log time before which commands for the queue wait
 * @param reason why the source has cancelled
 */
public record RelocationRow(
        long number, ResourceId resource, Stage stage, long parts, long heldUntilMillis, String reason) {
    /** The numbers are written to disk and never change. */
    public enum Stage {
        /** The source serves the queue, and sends its rows. */
        COPYING(1),
        /** Calls wait, while the outbox delivers what the queue has put there. */
        CLOSED(2),
        /** The last part is sent. The source keeps the rows unchanged until it learns the target's answer. */
        OFFERED(3),
        /** The target has some of the rows, but none of those by which rules find a queue. */
        RECEIVING(4),
        ENDED(5);

        private final int number;

        Stage(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        public static Stage of(int number) {
            return Stream.of(values())
                    .filter(stage -> stage.number == number)
                    .findFirst()
                    .orElseThrow();
        }
    }

    public static RelocationRow ended(long number, ResourceId resource, String reason) {
        return new RelocationRow(number, resource, Stage.ENDED, 0, 0, reason);
    }

    public boolean isSource() {
        return stage == Stage.COPYING || stage == Stage.CLOSED || stage == Stage.OFFERED;
    }
}
