package io.sluice.node.worker.firehose.format;

import com.google.common.base.Splitter;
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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.joda.time.DateTime;
import org.joda.time.format.DateTimeFormat;

/**
 * A pattern of Joda-Time, as on AWS. What Joda-Time cannot read for sure is tried with Java's meaning of the
 * pattern, which has further letters and optional parts. Thread-safe.
 */
public final class TimePattern {
    /** Years of two digits are from 1950 to 2049. Joda-Time's own range moves with the clock. */
    private static final int PIVOT_YEAR = 2000;

    /** Joda-Time reads "27" as a year of antiquity if the pattern has four letters for it. */
    private static final int YEAR_MIN = 1000;

    private static final int YEAR_MAX = 9999;
    private static final Pattern ZONE_NAME = Pattern.compile("\\b(UTC|MSK|(?!OCT|SAT|SEPT)[A-Z]{2,4}T)\\b(?![+-]\\d)");

    /** Both libraries take such a name for a region, and so guess at IST and add summer time to EST. */
    private static final Map<String, String> OFFSETS = Splitter.on(' ')
            .withKeyValueSeparator('=')
            .split("UTC=+0000 GMT=+0000 EST=-0500 EDT=-0400 CST=-0600 CDT=-0500 MST=-0700"
                    + " MDT=-0600 PST=-0800 PDT=-0700 AKST=-0900 AKDT=-0800 HST=-1000 WET=+0000"
                    + " WEST=+0100 CET=+0100 CEST=+0200 EET=+0200 EEST=+0300 MSK=+0300 SGT=+0800"
                    + " HKT=+0800 JST=+0900 KST=+0900 AEST=+1000 AEDT=+1100 NZST=+1200 NZDT=+1300");

    private final Optional<org.joda.time.format.DateTimeFormatter> joda;
    private final Optional<DateTimeFormatter> java;

    /** Present if it has the name of a zone. */
    private final Optional<TimePattern> withOffset;

    private final boolean tellsTheHour;

    /** Throws {@link IllegalArgumentException} if neither library knows the pattern. */
    public TimePattern(String pattern) {
        this.java = javaFormat(pattern);
        PatternLetters letters = new PatternLetters(pattern);
        this.joda = jodaFormat(pattern, java.isEmpty()).filter(any -> letters.areConsistent());
        this.tellsTheHour = !letters.hasAny("hK") || letters.hasAny("aBHk");
        this.withOffset =
                letters.hasAny("z") ? Optional.of(new TimePattern(letters.withOffsetForName())) : Optional.empty();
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

    /** False if it has twelve hours, and nothing that tells the morning from the afternoon. */
    boolean tellsTheHour() {
        return tellsTheHour;
    }

    /** Empty if the text does not fit. */
    public Optional<OffsetDateTime> read(String text) {
        if (withOffset.isPresent() && ZONE_NAME.matcher(text).find()) {
            return withOffset
                    .get()
                    .read(ZONE_NAME.matcher(text).replaceAll(name -> OFFSETS.getOrDefault(name.group(), "?")));
        }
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
