package io.sluice.node.model.queue;

/**
 * One event in the trace of a message.
 *
 * @param millis log time
 * @param lease number of the receive that the event belongs to; 0 for none
 * @param untilMillis log time until which the event hides the message; 0 for none
 * @param who consumer, queue, schedule or reason, depending on the kind; empty if unknown
 */
public record TraceEvent(Kind kind, long millis, long lease, long untilMillis, String who) {
    /** Kind of event. The number is stored on disk and must never change. */
    public enum Kind {
        SENT(1),
        /** Sent by a schedule; {@code who} is the schedule's id. */
        SCHEDULED(2),
        /**
         * Came from another queue as a dead letter or by a move task, or returned after it was refused; {@code who} is
         * the other queue.
         */
        ARRIVED(3),
        /** Received; {@code who} is the name that the consumer gave. */
        LEASED(4),
        /** Its visibility timeout was changed; {@code who} is the reason, if given. */
        EXTENDED(5),
        /** Made visible at once; {@code who} is the reason, if given. */
        RELEASED(6),
        /** Deleted; {@code who} is the consumer that had received it, or {@code skip} if an operator discarded it. */
        DELETED(7),
        /**
         * Moved to the dead-letter queue, because it was received too often, its own lifetime ended, or it was skipped.
         */
        DEAD_LETTERED(8),
        /** Moved by a move task; {@code who} is the destination queue. */
        MOVED(9),
        PURGED(10),
        /** Its own lifetime or the queue's retention ended. */
        EXPIRED(11);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        public static Kind of(int number) {
            for (Kind kind : values()) {
                if (kind.number == number) {
                    return kind;
                }
            }
            throw new IllegalArgumentException("no kind of event has the number " + number);
        }
    }
}
