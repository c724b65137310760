package io.sluice.node.model.queue;

/** Delivery state of a message group. The number is sent between nodes and must never change. */
public enum GroupState {
    /** A receive can return messages. */
    READY(1),
    /** All messages are in flight. */
    BUSY(2),
    /** Messages wait behind one in flight. */
    BLOCKED(3),
    /** All messages are delayed. */
    DELAYED(4),
    /** Deliveries are stopped until the group is resumed. */
    PARKED(5),
    /** Messages wait because a limit per group is reached. */
    LIMITED(6);

    private final int number;

    GroupState(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    public static GroupState of(int number) {
        for (GroupState state : values()) {
            if (state.number == number) {
                return state;
            }
        }
        throw new IllegalArgumentException("no state of a group has the number " + number);
    }
}
