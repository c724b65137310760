package io.sluice.node.model.queue.browse;

/** State of a browsed message. The number is sent between nodes and must never change. */
public enum BrowsedState {
    /** Available to a receive, at the latest when the earlier messages of its group are done. */
    VISIBLE(1),
    IN_FLIGHT(2),
    DELAYED(3);

    private final int number;

    BrowsedState(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    public static BrowsedState of(int number) {
        for (BrowsedState state : values()) {
            if (state.number == number) {
                return state;
            }
        }
        throw new IllegalArgumentException("no state of a browsed message has the number " + number);
    }
}
