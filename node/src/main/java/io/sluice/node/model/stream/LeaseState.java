package io.sluice.node.model.stream;

import io.sluice.node.model.LaterFormatException;
import java.util.Arrays;

/** Where a shard stands in a consumer group. */
public enum LeaseState {
    /** An ancestor is not done. */
    WAITING(1),
    /** The group has no members. */
    FREE(2),
    OWNED(3),
    /** Its owner is asked to checkpoint and release it. */
    REVOKING(4),
    /** It is closed, and processed to its end. */
    DONE(5);

    private final int number;

    LeaseState(int number) {
        this.number = number;
    }

    /** The number that is stored. */
    public int number() {
        return number;
    }

    public static LeaseState of(int number) {
        return Arrays.stream(values())
                .filter(value -> value.number == number)
                .findFirst()
                .orElseThrow(() -> new LaterFormatException("lease state " + number + " is unknown here"));
    }
}
