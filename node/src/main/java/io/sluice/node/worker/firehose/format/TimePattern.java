package io.sluice.node.worker.firehose.format;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.chrono.IsoEra;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.joda.time.DateTime;
import org.joda.time.DateTimeZone;
import org.joda.time.format.DateTimeFormat;

/**
 * A pattern of Joda-Time, as on AWS. What Joda-Time cannot read is tried with Java's meaning of the pattern, which has
 * further letters and optional parts. Thread-safe.
 */
public final class TimePattern {
    /** Years of two digits are from 1950 to 2049. Joda-Time's own range moves with the clock. */
    private static final int PIVOT_YEAR = 2000;

    /** Joda-Time reads "27" as a year of antiquity if the pattern has four letters for it. */
    private static final int YEAR_MIN = 1000;

    private static final int YEAR_MAX = 9999;
    private static final DateTime SAMPLE = new DateTime(2031, 5, 17, 0, 0, DateTimeZone.UTC);

    private final Optional<org.joda.time.format.DateTimeFormatter> joda;
    private final Optional<DateTimeFormatter> java;

    /** Throws {@link IllegalArgumentException} if neither library knows the pattern. */
    public TimePattern(String pattern) {
        this.java = javaFormat(pattern);
        this.joda = jodaFormat(pattern, java.isEmpty()).filter(TimePattern::hasYear);
    }

    private static Optional<DateTimeFormatter> javaFormat(String pattern) {
        try {
            return Optional.of(new DateTimeFormatterBuilder()
                    .appendPattern(pattern)
                    .parseDefaulting(ChronoField.ERA, IsoEra.CE.getValue())
                    .toFormatter(Locale.ENGLISH)
                    .withResolverStyle(ResolverStyle.STRICT));
        } catch (IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }

    private static Optional<org.joda.time.format.DateTimeFormatter> jodaFormat(String pattern, boolean required) {
        try {
            return Optional.of(DateTimeFormat.forPattern(pattern)
                    .withLocale(Locale.ENGLISH)
                    .withPivotYear(PIVOT_YEAR)
                    .withZoneUTC());
        } catch (IllegalArgumentException unknown) {
            if (required) {
                throw unknown;
            }
            return Optional.empty();
        }
    }

    /** Joda-Time would invent a missing one. */
    private static boolean hasYear(org.joda.time.format.DateTimeFormatter format) {
        // The calendar repeats itself after 28 years.
        return !format.print(SAMPLE).equals(format.print(SAMPLE.minusYears(28)));
    }

    /** Empty if the text does not fit. */
    public Optional<OffsetDateTime> read(String text) {
        Optional<OffsetDateTime> precise = java.flatMap(format -> read(text, format));
        Optional<OffsetDateTime> meant = joda.flatMap(format -> read(text, format));
        // Joda-Time drops what is finer than a millisecond.
        return precise.filter(time -> meant.isEmpty() || meant.get().isEqual(time.truncatedTo(ChronoUnit.MILLIS)))
                .or(() -> meant);
    }

    private static Optional<OffsetDateTime> read(String text, org.joda.time.format.DateTimeFormatter format) {
        try {
            DateTime time = format.withOffsetParsed().parseDateTime(text);
            boolean digits = text.chars().allMatch(Character::isDigit);
            // Without separators, a field that lacks a digit shifts all others.
            if (time.getYear() < YEAR_MIN
                    || time.getYear() > YEAR_MAX
                    || (digits && !format.print(time).equals(text))) {
                return Optional.empty();
            }
            return Optional.of(Instant.ofEpochMilli(time.getMillis())
                    .atOffset(ZoneOffset.ofTotalSeconds(time.getZone().getOffset(time) / 1_000)));
        } catch (IllegalArgumentException | UnsupportedOperationException | DateTimeException unfit) {
            return Optional.empty();
        }
    }

    /** Empty if the text does not fit, or has a time of day that is ambiguous. */
    static Optional<OffsetDateTime> read(String text, DateTimeFormatter format) {
        try {
            TemporalAccessor parsed = format.parse(text);
            LocalTime time = parsed.query(TemporalQueries.localTime());
            if (time == null
                    && Stream.of(ChronoField.values())
                            .anyMatch(field -> field.isTimeBased() && parsed.isSupported(field))) {
                return Optional.empty();
            }
            ZoneId zone = parsed.isSupported(ChronoField.OFFSET_SECONDS)
                    ? ZoneOffset.from(parsed)
                    : parsed.query(TemporalQueries.zone());
            return Optional.of(LocalDate.from(parsed)
                    .atTime(Objects.requireNonNullElse(time, LocalTime.MIDNIGHT))
                    .atZone(Objects.requireNonNullElse(zone, ZoneOffset.UTC))
                    .toOffsetDateTime());
        } catch (DateTimeException unfit) {
            return Optional.empty();
        }
    }
}
