package io.sluice.node.worker.firehose.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.stream.StreamErrors;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads times by {@link RecordRules#STRICT}. It refuses the values at which {@link ExactTimes} guesses.
 *
 * @param patterns are tried first
 * @param unit of the numbers that fit no pattern
 */
record StrictTimes(List<TimePattern> patterns, Unit unit) implements JsonTimes {
    private static final ExactTimes USUAL = new ExactTimes(List.of(), false);
    private static final ExactTimes IN_MILLIS = new ExactTimes(List.of(), true);

    /** With the hour or the minute, a day has as many digits as seconds or milliseconds. */
    private static final Pattern MAYBE_CALENDAR = Pattern.compile("19[7-9]\\d{7}|20\\d{8}|(19|20)\\d{10}");

    /** The end of the year 9999 in seconds, which often stands for "never". As milliseconds it is in 1978. */
    private static final Pattern NEVER = Pattern.compile("25340[23]\\d{6}");

    /** After the year 9999. */
    private static final double SECONDS_MAX = 2.535e11;

    enum Unit {
        UNKNOWN,
        SECONDS,
        MILLIS
    }

    static StrictTimes of(List<String> patterns) {
        boolean seconds = patterns.contains("seconds");
        ExactTimes known = ExactTimes.of(
                patterns.stream().filter(pattern -> !pattern.equals("seconds")).toList());
        StreamErrors.require(!seconds || !known.millis(), "TimestampFormats cannot have both seconds and millis.");
        Unit other = known.millis() ? Unit.MILLIS : Unit.UNKNOWN;
        return new StrictTimes(known.patterns(), seconds ? Unit.SECONDS : other);
    }

    @Override
    public Instant time(JsonNode value) {
        for (TimePattern pattern : patterns) {
            Optional<Instant> time = pattern.read(value.asText()).map(OffsetDateTime::toInstant);
            if (time.isPresent()) {
                return pattern.tellsTheHour() ? time.get() : asUsuallySpelled(value, time.get());
            }
        }
        return switch (unit) {
            case UNKNOWN -> withoutUnit(value);
            case MILLIS -> IN_MILLIS.time(value);
            case SECONDS -> isCount(value, !value.isNumber()) ? inSeconds(value) : IN_MILLIS.time(value);
        };
    }

    /** The usual spelling has 24 hours, so it can decide what a pattern with twelve has left open. */
    private static Instant asUsuallySpelled(JsonNode value, Instant beforeNoon) {
        return ExactTimes.separated(value.asText())
                .map(OffsetDateTime::toInstant)
                .filter(time -> time.equals(beforeNoon) || time.equals(beforeNoon.plus(12, ChronoUnit.HOURS)))
                .orElseThrow(() -> new DateTimeException("its pattern has twelve hours, but no AM or PM"));
    }

    /** In such a column, a number of eight digits is a day, and one of up to five counts days. */
    @Override
    public LocalDate date(JsonNode value) {
        return byPattern(value).map(OffsetDateTime::toLocalDate).orElseGet(() -> {
            if (unit == Unit.UNKNOWN) {
                wholePart(value).ifPresent(StrictTimes::requireOneMeaning);
                return USUAL.date(value);
            }
            boolean days =
                    value.isNumber() && ExactTimes.DAYS.matcher(value.asText()).matches();
            return unit == Unit.SECONDS && !days && isCount(value, true)
                    ? LocalDate.ofInstant(inSeconds(value), ZoneOffset.UTC)
                    : IN_MILLIS.date(value);
        });
    }

    private Optional<OffsetDateTime> byPattern(JsonNode value) {
        return patterns.stream()
                .flatMap(pattern -> pattern.read(value.asText()).stream())
                .findFirst();
    }

    /** A number must have the size of seconds or milliseconds of our years. Zero is the same in both. */
    private static Instant withoutUnit(JsonNode value) {
        Optional<String> digits = wholePart(value);
        digits.ifPresent(StrictTimes::requireOneMeaning);
        if (value.isNumber()
                && value.asDouble() != 0
                && digits.filter(whole -> !ExactTimes.SINCE_1970.matcher(whole).matches())
                        .isPresent()) {
            throw ExactTimes.doubtful();
        }
        return USUAL.time(value);
    }

    private static void requireOneMeaning(String digits) {
        if (NEVER.matcher(digits).matches()
                || (MAYBE_CALENDAR.matcher(digits).matches()
                        && ExactTimes.compact(digits).isPresent())) {
            throw ExactTimes.doubtful();
        }
    }

    private static boolean isCount(JsonNode value, boolean mayBeDay) {
        return wholePart(value).isPresent()
                && !(mayBeDay && ExactTimes.likelyDay(value.asText()).isPresent());
    }

    private static Instant inSeconds(JsonNode value) {
        BigDecimal seconds = new BigDecimal(value.asText());
        if (seconds.abs().doubleValue() > SECONDS_MAX) {
            throw new DateTimeException("it is too large for seconds");
        }
        return Instant.EPOCH.plus(seconds.movePointRight(6).longValue(), ChronoUnit.MICROS);
    }

    /** Empty if it is no number, in quotes or not. */
    private static Optional<String> wholePart(JsonNode value) {
        return Optional.of(value.asText())
                .filter(text -> ExactTimes.NUMBER.matcher(text).matches())
                .map(text -> new BigDecimal(text).toBigInteger().toString());
    }
}
