package io.sluice.node.leader.queue;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Locale;
import java.util.Optional;

/**
 * A cron expression of five fields (POSIX crontab, with steps, names and {@code L}) in a time zone. The resulting
 * instants depend on the time zone rules of this JDK, so nothing below the purity line may use this class.
 *
 * <p>When clocks go forward, a run in the skipped period takes place at the change; if the hour field begins with
 * {@code *}, it is skipped and the next hour follows. When clocks go back, a time that occurs twice runs only the first
 * time; if the hour field begins with {@code *}, it runs both times. Vixie cron does the same.
 */
public final class CronExpression {
    /** Years to search for the next run: 29 February can be 8 years away. */
    private static final int YEARS_MAX = 9;

    private static final int HOURS = 24;

    /** Maximum number of matching local times to try: the minutes of the longest period that can occur twice. */
    private static final int ATTEMPTS_MAX = HOURS * 60;

    private final long minutes;
    private final long hours;
    private final long days;
    private final boolean lastDay;
    private final long months;
    private final long weekdays;
    private final boolean anyDay;
    private final boolean anyWeekday;
    private final boolean everyHour;
    private final ZoneId zone;

    private CronExpression(String[] fields, ZoneId zone) {
        minutes = CronField.MINUTE.read(fields[0]);
        hours = CronField.HOUR.read(fields[1]);
        String dayText = fields[2].toUpperCase(Locale.ROOT);
        lastDay = dayText.equals("L");
        days = lastDay ? 0 : CronField.DAY.read(dayText);
        months = CronField.MONTH.read(fields[3]);
        weekdays = CronField.WEEKDAY.read(fields[4]);
        anyDay = dayText.startsWith("*");
        anyWeekday = fields[4].startsWith("*");
        everyHour = fields[1].startsWith("*");
        this.zone = zone;
    }

    /**
     * Parses an expression.
     *
     * @param zone IANA name; empty for UTC
     * @throws IllegalArgumentException if the expression or the time zone is invalid; the message says why
     */
    public static CronExpression of(String text, String zone) {
        String[] fields = text.trim().split("[ \t]+");
        if (fields.length != CronField.values().length) {
            throw new IllegalArgumentException("a cron expression has 5 fields (minute, hour, day of month, month,"
                    + " day of week), and this one has " + fields.length);
        }
        try {
            return new CronExpression(fields, zone.isEmpty() ? ZoneOffset.UTC : ZoneId.of(zone));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "there is no time zone " + zone + "; names are such as Europe/Berlin", e);
        }
    }

    /** The first run after an instant; empty if there is none, as for 30 February. */
    public Optional<Instant> after(Instant instant) {
        ZonedDateTime from = instant.atZone(zone);
        LocalDateTime local = from.toLocalDateTime();
        for (int i = 0; i < ATTEMPTS_MAX; i++) {
            Optional<LocalDateTime> match =
                    from(local.plusMinutes(1).withSecond(0).withNano(0));
            if (match.isEmpty()) {
                return Optional.empty();
            }
            Instant found = resolve(from, match.get());
            if (found.isAfter(instant)) {
                return Optional.of(found);
            }
            // This local time occurs twice, and its first occurrence is already over.
            local = match.get();
        }
        return Optional.empty();
    }

    private Instant resolve(ZonedDateTime from, LocalDateTime match) {
        if (!everyHour) {
            return plain(match);
        }
        Instant unchanged = match.toInstant(from.getOffset());
        ZoneOffsetTransition change = zone.getRules().nextTransition(from.toInstant());
        if (change == null || unchanged.isBefore(change.getInstant())) {
            return unchanged;
        }
        // The clocks change before the match: continue from the local time after the change, unless the next match is
        // more than a day away.
        LocalDateTime changed = change.getDateTimeAfter();
        return from(changed)
                .filter(first -> first.isBefore(changed.plusDays(1)))
                .map(first -> first.toInstant(change.getOffsetAfter()))
                .orElseGet(() -> plain(match));
    }

    /** For a local time in a gap, the moment of the change; for one that occurs twice, its first occurrence. */
    private Instant plain(LocalDateTime match) {
        ZoneOffsetTransition change = zone.getRules().getTransition(match);
        return change != null && change.isGap()
                ? change.getInstant()
                : ZonedDateTime.ofLocal(match, zone, null).toInstant();
    }

    /** The first matching local time that is not before {@code first}. */
    private Optional<LocalDateTime> from(LocalDateTime first) {
        LocalDate last = first.toLocalDate().plusYears(YEARS_MAX);
        LocalDate day = first.toLocalDate();
        LocalTime time = first.toLocalTime();
        while (!day.isAfter(last)) {
            if (!contains(months, day.getMonthValue())) {
                day = YearMonth.from(day).plusMonths(1).atDay(1);
                time = LocalTime.MIN;
                continue;
            }
            Optional<LocalTime> match = matches(day) ? from(time) : Optional.empty();
            if (match.isPresent()) {
                return Optional.of(day.atTime(match.get()));
            }
            day = day.plusDays(1);
            time = LocalTime.MIN;
        }
        return Optional.empty();
    }

    private boolean matches(LocalDate day) {
        boolean byDay = lastDay ? day.getDayOfMonth() == day.lengthOfMonth() : contains(days, day.getDayOfMonth());
        boolean byWeekday = contains(weekdays, day.getDayOfWeek().getValue() % 7);
        if (anyDay || anyWeekday) {
            return byDay && byWeekday;
        }
        return byDay || byWeekday;
    }

    private Optional<LocalTime> from(LocalTime first) {
        for (int hour = first.getHour(); hour < HOURS; hour++) {
            int minute = contains(hours, hour) ? next(minutes, hour == first.getHour() ? first.getMinute() : 0) : 64;
            if (minute < 60) {
                return Optional.of(LocalTime.of(hour, minute));
            }
        }
        return Optional.empty();
    }

    private static boolean contains(long set, int number) {
        return ((set >>> number) & 1) != 0;
    }

    /** The smallest number in a bit set that is not less than {@code from}; 64 if there is none. */
    private static int next(long set, int from) {
        return Long.numberOfTrailingZeros((set >>> from) << from);
    }
}
