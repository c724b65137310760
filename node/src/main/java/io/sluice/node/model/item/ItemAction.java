package io.sluice.node.model.item;

import io.sluice.node.model.LaterFormatException;
import java.util.Arrays;

/** What a write does with its item. */
public enum ItemAction {
    PUT(1),
    UPDATE(2),
    DELETE(3),
    CHECK(4);

    private final int number;

    ItemAction(int number) {
        this.number = number;
    }

    /** The number that is stored. */
    public int number() {
        return number;
    }

    public static ItemAction of(int number) {
        return Arrays.stream(values())
                .filter(value -> value.number == number)
                .findFirst()
                .orElseThrow(() -> new LaterFormatException("item action " + number + " is unknown here"));
    }
}
