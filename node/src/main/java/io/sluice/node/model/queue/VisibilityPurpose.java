package io.sluice.node.model.queue;

/** Why a visibility timeout is changed. The number is stored in the log and must never change. */
public enum VisibilityPurpose {
    /** The consumer says when the message comes again. A time other than now wins over a {@link RetryPolicy}. */
    SET(0),
    /** The message is still being worked on. */
    EXTEND(1),
    /** The receive has failed. The timeout applies only if the queue has no {@link RetryPolicy}. */
    FAIL(2),
    /** The message can never succeed, and becomes a dead letter. Without a dead-letter queue, like {@link #FAIL}. */
    REJECT(3);

    private final int number;

    VisibilityPurpose(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    public static VisibilityPurpose of(int number) {
        for (VisibilityPurpose purpose : values()) {
            if (purpose.number == number) {
                return purpose;
            }
        }
        throw new IllegalArgumentException("no purpose of a visibility change has the number " + number);
    }
}
