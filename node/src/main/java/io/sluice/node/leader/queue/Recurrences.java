package io.sluice.node.leader.queue;

import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.Recurrence;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * Computes the due times of recurring schedules, in epoch milliseconds. This depends on time zone rules, so it happens
 * above the purity line, and the results are passed to the state machine.
 */
public final class Recurrences {
    private Recurrences() {}

    /**
     * The first due time of a rule; empty if it has none.
     *
     * @param startMillis earliest run; for a rule with a rate it is the first run; empty for now
     * @throws IllegalArgumentException if the rule is invalid; the message says why
     */
    public static OptionalLong first(Recurrence rule, OptionalLong startMillis, long nowMillis) {
        if (rule.cron().isEmpty()) {
            return notAfterEnd(rule, startMillis.orElse(nowMillis + rule.everyMillis()));
        }
        // A run may be exactly at the start.
        long afterMillis = Math.max(nowMillis, startMillis.orElse(nowMillis) - 1);
        return afterCron(rule, afterMillis);
    }

    /**
     * The due time after {@code dueMillis}; empty if that was the last. Of several missed runs only the first takes
     * place.
     *
     * @param asOfMillis current time, which decides which runs are missed
     * @throws IllegalArgumentException if the rule cannot be read, for example because this JDK lacks its time zone
     */
    public static OptionalLong following(Recurrence rule, long dueMillis, long asOfMillis) {
        long missedMillis = asOfMillis - Limits.MISSED_AFTER_MILLIS;
        if (!rule.cron().isEmpty()) {
            return afterCron(rule, Math.max(dueMillis, missedMillis - 1));
        }
        long steps = dueMillis < missedMillis
                ? Math.max(1, (missedMillis - dueMillis + rule.everyMillis() - 1) / rule.everyMillis())
                : 1;
        return notAfterEnd(rule, dueMillis + steps * rule.everyMillis());
    }

    private static OptionalLong afterCron(Recurrence rule, long millis) {
        return CronExpression.of(rule.cron(), rule.zone())
                .after(Instant.ofEpochMilli(millis))
                .map(next -> notAfterEnd(rule, next.toEpochMilli()))
                .orElseGet(OptionalLong::empty);
    }

    private static OptionalLong notAfterEnd(Recurrence rule, long millis) {
        return millis <= rule.endMillis().orElse(Long.MAX_VALUE) ? OptionalLong.of(millis) : OptionalLong.empty();
    }
}
