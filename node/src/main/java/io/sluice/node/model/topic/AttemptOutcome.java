package io.sluice.node.model.topic;

import io.sluice.node.model.LaterFormatException;
import java.util.Arrays;

/** How an attempt to deliver ended. */
public enum AttemptOutcome {
    DELIVERED(1),
    /** The message was only recorded, on a node without a provider that is meant for tests. */
    CAPTURED(2),
    RETRYING(3),
    /** There will be no further attempt. */
    FAILED(4);

    private final int number;

    AttemptOutcome(int number) {
        this.number = number;
    }

    /** The number that is stored. */
    public int number() {
        return number;
    }

    public static AttemptOutcome of(int number) {
        return Arrays.stream(values())
                .filter(value -> value.number == number)
                .findFirst()
                .orElseThrow(() -> new LaterFormatException("attempt outcome " + number + " is unknown here"));
    }

    public boolean isSuccess() {
        return this == DELIVERED || this == CAPTURED;
    }
}
