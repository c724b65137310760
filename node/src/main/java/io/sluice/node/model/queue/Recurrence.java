package io.sluice.node.model.queue;

import java.util.OptionalLong;

/**
 * Rule of a recurring schedule. Replicas do not evaluate it, because a cron expression depends on time zone data, which
 * differs between machines. The leader that proposes a run also supplies the time of the next one.
 *
 * @param cron five fields; empty for a fixed rate
 * @param zone IANA name of the time zone; empty for a fixed rate
 * @param everyMillis interval between runs; 0 for a cron expression
 * @param endMillis time of the last possible run in epoch milliseconds; absent for no end
 * @param runsMax total number of messages, from 1; absent for no limit
 */
public record Recurrence(
        String cron, String zone, long everyMillis, OptionalLong endMillis, OptionalLong runsMax, Missed missed) {
    /** What happens to runs that are late by more than {@link io.sluice.node.model.Limits#MISSED_AFTER_MILLIS}. */
    public enum Missed {
        /** Send one message for all of them. */
        RUN_ONCE(1),
        /** Send nothing. */
        SKIP(2);

        private final int number;

        Missed(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        public static Missed of(int number) {
            for (Missed missed : values()) {
                if (missed.number == number) {
                    return missed;
                }
            }
            throw new IllegalArgumentException("no policy for missed runs has the number " + number);
        }
    }
}
