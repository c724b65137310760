package io.sluice.node.model.topic;

import io.sluice.node.model.LaterFormatException;
import java.util.Arrays;

/** What is sent to an outside endpoint. */
public enum DeliveryKind {
    NOTIFICATION(1),
    SUBSCRIPTION_CONFIRMATION(2),
    UNSUBSCRIBE_CONFIRMATION(3);

    private final int number;

    DeliveryKind(int number) {
        this.number = number;
    }

    /** The number that is stored. */
    public int number() {
        return number;
    }

    public static DeliveryKind of(int number) {
        return Arrays.stream(values())
                .filter(value -> value.number == number)
                .findFirst()
                .orElseThrow(() -> new LaterFormatException("delivery kind " + number + " is unknown here"));
    }
}
