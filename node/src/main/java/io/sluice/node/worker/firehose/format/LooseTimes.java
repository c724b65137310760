package io.sluice.node.worker.firehose.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.stream.StreamErrors;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Reads times by {@link RecordRules#LOOSE}: patterns are Java's, and all digits count from 1970.
 *
 * @param formats are tried before the usual ones
 * @param millis whether all numbers are milliseconds; otherwise their size tells them from seconds
 */
record LooseTimes(List<DateTimeFormatter> formats, boolean millis) implements JsonTimes {
    private static final DateTimeFormatter USUAL = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-M-d[['T'][' ']")
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalStart()
            .appendOffsetId()
            .optionalEnd()
            .appendPattern("[X]]")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);
    private static final Pattern NUMBER =
            Pattern.compile("-?(\\d{1,14}(\\.\\d{1,20})?|\\d(\\.\\d{1,20})?[eE]\\+?(0?\\d|1[0-3]))");

    /** As seconds this is after the year 5000, and as milliseconds in 1973. */
    private static final double MILLIS_MIN = 1e11;

    static LooseTimes of(List<String> patterns) {
        try {
            return new LooseTimes(
                    patterns.stream()
                            .filter(pattern -> !pattern.equals("millis"))
                            .map(pattern -> DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH))
                            .toList(),
                    patterns.contains("millis"));
        } catch (IllegalArgumentException e) {
            throw StreamErrors.invalid("TimestampFormats is invalid: " + e.getMessage());
        }
    }

    @Override
    public Instant time(JsonNode value) {
        return read(value.asText());
    }

    @Override
    public LocalDate date(JsonNode value) {
        return LocalDate.ofInstant(time(value), ZoneOffset.UTC);
    }

    private Instant read(String text) {
        for (DateTimeFormatter format : formats) {
            try {
                return parse(text, format);
            } catch (DateTimeException expected) {
                // A later format may fit.
            }
        }
        if (!NUMBER.matcher(text).matches()) {
            try {
                return parse(text, USUAL);
            } catch (DateTimeException quotesTheText) {
                throw new DateTimeException("it is in no known format");
            }
        }
        BigDecimal number = new BigDecimal(text);
        boolean inMillis = millis || number.abs().doubleValue() >= MILLIS_MIN;
        return Instant.EPOCH.plus(number.movePointRight(inMillis ? 3 : 6).longValue(), ChronoUnit.MICROS);
    }

    private static Instant parse(String text, DateTimeFormatter format) {
        TemporalAccessor parsed = format.parse(text);
        return LocalDate.from(parsed)
                .atTime(Objects.requireNonNullElse(parsed.query(TemporalQueries.localTime()), LocalTime.MIDNIGHT))
                .atZone(Objects.requireNonNullElse(parsed.query(TemporalQueries.zone()), ZoneOffset.UTC))
                .toInstant();
    }
}
