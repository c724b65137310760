package io.sluice.node.worker.firehose.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.stream.StreamErrors;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads times by {@link RecordRules#EXACT}. Digits can be a day of the calendar or count from 1970; where both is
 * likely, they are refused.
 *
 * @param patterns are tried before the usual spellings
 * @param millis whether all numbers are milliseconds
 */
record ExactTimes(List<TimePattern> patterns, boolean millis) implements JsonTimes {
    private static final String OFFSET = "[' '][XXXXX][X]['UTC']['GMT']['['VV']']";
    private static final DateTimeFormatter USUAL = strict(new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("uuuu-M-d[['T'][' ']")
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendPattern(OFFSET + "]"));
    private static final DateTimeFormatter COMPACT = strict(new DateTimeFormatterBuilder()
            .appendValue(ChronoField.YEAR, 4)
            .appendPattern("MMdd[['T']HH[mm[ss]]")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendPattern("[X]]"));
    static final Pattern NUMBER =
            Pattern.compile("-?(\\d{1,14}(\\.\\d{1,20})?|\\d(\\.\\d{1,20})?[eE]\\+?(0?\\d|1[0-3]))");

    /** With or without seconds, which leaves no doubt. */
    private static final Pattern CALENDAR = Pattern.compile("\\d{8}(\\d{6}(\\.\\d+)?|T.*)?");

    private static final Pattern LIKELY_DAY = Pattern.compile("(19|20)\\d{6}(\\d{6})?");

    /** They end with the hour or the minute, and so are as long as seconds or milliseconds. */
    private static final Pattern MAYBE_CALENDAR = Pattern.compile("20\\d{8}|(19|20)\\d{10}");

    /** Seconds from 1973 to 2286, or milliseconds of the same years. Or those before 1970. */
    static final Pattern SINCE_1970 = Pattern.compile("(\\d{9,10}|\\d{12,13}|-\\d{8,10}|-\\d{12,13})(\\.\\d+)?");

    /** Days from 1696 to 2243. */
    static final Pattern DAYS = Pattern.compile("-?\\d{1,5}");

    /** As seconds this is after the year 5000, and as milliseconds in 1973. */
    private static final double MILLIS_MIN = 1e11;

    static ExactTimes of(List<String> patterns) {
        try {
            return new ExactTimes(
                    patterns.stream()
                            .filter(pattern -> !pattern.equals("millis"))
                            .map(TimePattern::new)
                            .toList(),
                    patterns.contains("millis"));
        } catch (IllegalArgumentException e) {
            throw StreamErrors.invalid("TimestampFormats is invalid: " + e.getMessage());
        }
    }

    private static DateTimeFormatter strict(DateTimeFormatterBuilder format) {
        return format.toFormatter(Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);
    }

    @Override
    public Instant time(JsonNode value) {
        String text = value.asText();
        return byPattern(text)
                .orElseGet(() -> value.isNumber() ? since1970(text) : usual(text))
                .toInstant();
    }

    /** The day as it is written, whatever its offset. */
    @Override
    public LocalDate date(JsonNode value) {
        String text = value.asText();
        return byPattern(text)
                .map(OffsetDateTime::toLocalDate)
                .orElseGet(() -> value.isNumber() && DAYS.matcher(text).matches()
                        ? LocalDate.ofEpochDay(value.asLong())
                        : usual(text).toLocalDate());
    }

    @Override
    public Instant timeOrDay(JsonNode value) {
        return likelyDay(value.asText()).map(OffsetDateTime::toInstant).orElseGet(() -> time(value));
    }

    /** Counted from 1970, such digits would be in that year or after 2570. */
    static Optional<OffsetDateTime> likelyDay(String text) {
        return LIKELY_DAY.matcher(text).matches() ? compact(text) : Optional.empty();
    }

    static Optional<OffsetDateTime> separated(String text) {
        return TimePattern.read(text, USUAL);
    }

    static Optional<OffsetDateTime> compact(String text) {
        return TimePattern.read(text, COMPACT);
    }

    private Optional<OffsetDateTime> byPattern(String text) {
        return patterns.stream().flatMap(pattern -> pattern.read(text).stream()).findFirst();
    }

    private OffsetDateTime usual(String text) {
        boolean number = NUMBER.matcher(text).matches();
        if (number && millis) {
            return likelyDay(text).orElseGet(() -> since1970(text));
        }
        if (CALENDAR.matcher(text).matches()) {
            return compact(text).orElseThrow(ExactTimes::unknown);
        }
        if (!number) {
            return separated(text).orElseThrow(ExactTimes::unknown);
        }
        if (!SINCE_1970.matcher(new BigDecimal(text).toPlainString()).matches()
                || (MAYBE_CALENDAR.matcher(text).matches() && compact(text).isPresent())) {
            throw doubtful();
        }
        return since1970(text);
    }

    private OffsetDateTime since1970(String text) {
        if (!NUMBER.matcher(text).matches()) {
            throw new DateTimeException("it is too large for seconds or milliseconds");
        }
        BigDecimal number = new BigDecimal(text);
        boolean inMillis = millis || number.abs().doubleValue() >= MILLIS_MIN;
        return Instant.EPOCH
                .plus(number.movePointRight(inMillis ? 3 : 6).longValue(), ChronoUnit.MICROS)
                .atOffset(ZoneOffset.UTC);
    }

    static DateTimeException doubtful() {
        return new DateTimeException("its digits can mean different times, so they need a pattern");
    }

    private static DateTimeException unknown() {
        return new DateTimeException("it is in no known format, or there is no such day");
    }
}
