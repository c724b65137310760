package io.sluice.node.model.queue;

import java.util.List;

/**
 * How a message became a dead letter.
 *
 * @param millis log time at which it left its source queue
 * @param failed failed receives from the source queue, oldest first
 */
public record DeadLetterInfo(Cause cause, long millis, List<ReceiveFailure> failed) {
    public DeadLetterInfo {
        failed = List.copyOf(failed);
    }

    /** Why the message became a dead letter. The number is stored on disk and must never change. */
    public enum Cause {
        /** It reached the maximum receive count of its queue. */
        RECEIVES(1),
        /** Its own lifetime ended. */
        EXPIRED(2),
        /** An operator skipped it in its message group. */
        SKIPPED(3);

        private final int number;

        Cause(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        public static Cause of(int number) {
            for (Cause cause : values()) {
                if (cause.number == number) {
                    return cause;
                }
            }
            throw new IllegalArgumentException("no cause of death has the number " + number);
        }
    }

    /** The reason that users see: that of the last failed receive, or else the cause. */
    public String reason() {
        return switch (cause) {
            case EXPIRED -> "expired";
            case SKIPPED -> "skipped";
            case RECEIVES ->
                failed.isEmpty()
                        ? ReceiveFailure.TIMED_OUT
                        : failed.get(failed.size() - 1).reason();
        };
    }
}
