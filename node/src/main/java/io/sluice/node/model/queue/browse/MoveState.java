package io.sluice.node.model.queue.browse;

/** State of a move task (AWS: status of a message move task). The number is stored on disk and must never change. */
public enum MoveState {
    RUNNING(1),
    COMPLETED(2),
    /** No more messages leave the queue, but some have not arrived yet. */
    CANCELLING(3),
    CANCELLED(4),
    FAILED(5);

    private final int number;

    MoveState(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** True while no other move task can start. */
    public boolean isUnderWay() {
        return this == RUNNING || this == CANCELLING;
    }

    public static MoveState of(int number) {
        for (MoveState state : values()) {
            if (state.number == number) {
                return state;
            }
        }
        throw new IllegalArgumentException("no state of a move has the number " + number);
    }
}
