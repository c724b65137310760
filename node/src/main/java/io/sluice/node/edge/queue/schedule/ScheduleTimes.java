package io.sluice.node.edge.queue.schedule;

import io.sluice.api.v1.Recurrence;
import io.sluice.node.api.call.Validated;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.leader.queue.Recurrences;
import io.sluice.node.model.Limits;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Validates the times of schedules and computes the first run. */
public final class ScheduleTimes {
    private static final String RUN_ONCE = "RUN_ONCE";
    private static final String SKIP = "SKIP";

    private final LongSupplier clockMillis;

    public ScheduleTimes(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /**
     * The time of a schedule.
     *
     * @param dueMillis time of the first run, epoch milliseconds
     * @param recurrence empty if the schedule runs once
     */
    record When(long dueMillis, Optional<io.sluice.node.model.queue.Recurrence> recurrence) {}

    /** A single run at this time, in epoch milliseconds. */
    Validated<When> at(long millis) {
        return millis < 0
                ? Validated.bad(QueueErrors.value(millis, "AtTimestamp", "Must be epoch milliseconds."))
                : Validated.good(new When(millis, Optional.empty()));
    }

    /** The error for a request without a time. */
    Validated<When> never() {
        return Validated.bad(QueueErrors.missing("AtTimestamp or Recurrence"));
    }

    /** A recurring schedule. */
    Validated<When> by(Recurrence given) {
        if (given.getCron().isEmpty() == (given.getRateMillis() == 0)) {
            return Validated.bad(QueueErrors.invalid("A Recurrence has either Cron or RateMillis."));
        }
        if ((given.getCron().isEmpty() && given.getRateMillis() < Limits.SCHEDULE_RATE_MILLIS_MIN)
                || given.getRateMillis() > Limits.SCHEDULE_AHEAD_MILLIS_MAX) {
            return Validated.bad(QueueErrors.value(
                    given.getRateMillis(), "RateMillis", "Must be 1000 or more, and below 100 years."));
        }
        if (given.getCron().isEmpty() && !given.getTimeZone().isEmpty()) {
            return Validated.bad(QueueErrors.invalid("A TimeZone goes with Cron, not with RateMillis."));
        }
        if (given.hasMaxRuns() && given.getMaxRuns() < 1) {
            return Validated.bad(QueueErrors.value(given.getMaxRuns(), "MaxRuns", "Must be 1 or more, if provided."));
        }
        if (given.getStartTimestamp() < 0 || given.getEndTimestamp() < 0) {
            return Validated.bad(QueueErrors.invalid("StartTimestamp and EndTimestamp are epoch milliseconds."));
        }
        return missed(given.getMissedRuns()).then(missed -> first(given, missed));
    }

    private static Validated<io.sluice.node.model.queue.Recurrence.Missed> missed(String text) {
        return switch (text) {
            case "", RUN_ONCE -> Validated.good(io.sluice.node.model.queue.Recurrence.Missed.RUN_ONCE);
            case SKIP -> Validated.good(io.sluice.node.model.queue.Recurrence.Missed.SKIP);
            default -> Validated.bad(QueueErrors.value(text, "MissedRuns", "Must be RUN_ONCE or SKIP, if provided."));
        };
    }

    private Validated<When> first(Recurrence given, io.sluice.node.model.queue.Recurrence.Missed missed) {
        io.sluice.node.model.queue.Recurrence rule = new io.sluice.node.model.queue.Recurrence(
                given.getCron(),
                given.getTimeZone(),
                given.getRateMillis(),
                given.hasEndTimestamp() ? OptionalLong.of(given.getEndTimestamp()) : OptionalLong.empty(),
                given.hasMaxRuns() ? OptionalLong.of(given.getMaxRuns()) : OptionalLong.empty(),
                missed);
        OptionalLong start =
                given.hasStartTimestamp() ? OptionalLong.of(given.getStartTimestamp()) : OptionalLong.empty();
        try {
            OptionalLong first = Recurrences.first(rule, start, clockMillis.getAsLong());
            return first.isPresent()
                    ? Validated.good(new When(first.getAsLong(), Optional.of(rule)))
                    : Validated.bad(QueueErrors.invalid(
                            "The Recurrence has no run: none of its times is ahead and" + " before its EndTimestamp."));
        } catch (IllegalArgumentException e) {
            return Validated.bad(QueueErrors.value(given.getCron(), "Cron", e.getMessage() + "."));
        }
    }

    /** Converts a recurrence rule into its API form. */
    static Recurrence told(io.sluice.node.model.queue.Recurrence rule) {
        Recurrence.Builder told = Recurrence.newBuilder()
                .setCron(rule.cron())
                .setTimeZone(rule.zone())
                .setRateMillis(rule.everyMillis());
        rule.endMillis().ifPresent(told::setEndTimestamp);
        rule.runsMax().ifPresent(told::setMaxRuns);
        told.setMissedRuns(
                switch (rule.missed()) {
                    case RUN_ONCE -> RUN_ONCE;
                    case SKIP -> SKIP;
                });
        return told.build();
    }
}
