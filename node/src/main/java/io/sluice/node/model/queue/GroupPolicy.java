package io.sluice.node.model.queue;

/**
 * What happens to a message of a FIFO queue that is received repeatedly.
 *
 * @param receivesMax receive count from which the action replaces the next receive, 1 to 1000; 0 for never
 */
public record GroupPolicy(Action action, int receivesMax) {
    /** The AWS behaviour: the message blocks its group until it is deleted, expires, or a RedrivePolicy moves it. */
    public static final GroupPolicy AWS = new GroupPolicy(Action.BLOCK, 0);

    /** What to do with such a message. The number is stored on disk and must never change. */
    public enum Action {
        /** Continue to deliver the message. */
        BLOCK(0),
        /** Move the message to the dead-letter queue. */
        SKIP(1),
        /** Stop deliveries from the group until it is resumed. */
        PARK(2);

        private final int number;

        Action(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        public static Action of(int number) {
            for (Action action : values()) {
                if (action.number == number) {
                    return action;
                }
            }
            throw new IllegalArgumentException("no action has the number " + number);
        }
    }

    /** True if the action applies instead of one more receive. */
    public boolean isMet(long receives) {
        return receivesMax > 0 && receives >= receivesMax;
    }
}
