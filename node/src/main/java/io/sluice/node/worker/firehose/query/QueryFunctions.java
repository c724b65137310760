package io.sluice.node.worker.firehose.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.worker.firehose.format.BadRecord;
import io.sluice.node.worker.firehose.format.JsonTimes;
import io.sluice.node.worker.firehose.format.TimePattern;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.DoubleBinaryOperator;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The functions of partition queries. Each passes a missing value on, and throws {@link BadRecord} or {@link
 * DateTimeException} for one that it cannot take. As in jq, a parsed time is an array of its fields.
 */
record QueryFunctions(JsonTimes times) {
    static final List<String> NAMES = List.of(
            "strftime",
            "strptime",
            "fromdate",
            "fromdateiso8601",
            "todate",
            "todateiso8601",
            "mktime",
            "gmtime",
            "floor",
            "tonumber",
            "tostring",
            "ascii_downcase",
            "ascii_upcase",
            "split");
    static final Set<String> WITH_TEXT = Set.of("strftime", "strptime", "split");

    private static final int TEXT_CHARS_MAX = 4_096;
    private static final int FIELDS = 8;
    private static final Pattern TIME_PART = Pattern.compile("(?s)%.?|[^%]+");

    /** The patterns of Java for those of C. */
    private static final Map<String, String> TIME_PATTERNS = new TreeMap<>(Splitter.on(' ')
            .withKeyValueSeparator('=')
            .split("%Y=uuuu %y=uu %m=MM %d=dd %j=DDD %H=HH %I=hh %M=mm %S=ss %F=uuuu-MM-dd %T=HH:mm:ss"
                    + " %b=MMM %B=MMMM %a=EEE %A=EEEE %p=a %z=Z"));

    UnaryOperator<JsonNode> named(String name, String argument) {
        UnaryOperator<JsonNode> function = switch (name) {
            case "strftime" -> format(argument);
            case "todate", "todateiso8601" -> format("%FT%TZ");
            case "strptime" -> parse(argument);
            case "fromdate", "fromdateiso8601", "mktime" ->
                value -> LongNode.valueOf(time(value).getEpochSecond());
            case "gmtime" -> value -> fields(time(value));
            case "floor" -> value -> node(Math.floor(number(value)));
            case "tonumber" -> QueryFunctions::toNumber;
            case "tostring" -> value -> TextNode.valueOf(value.asText());
            case "ascii_downcase" -> value -> TextNode.valueOf(Ascii.toLowerCase(text(value)));
            case "ascii_upcase" -> value -> TextNode.valueOf(Ascii.toUpperCase(text(value)));
            case "split" -> split(argument);
            default -> throw new IllegalArgumentException(name);
        };
        return value -> isAbsent(value) ? value : function.apply(value);
    }

    static boolean isAbsent(JsonNode value) {
        return value.isNull() || value.isMissingNode();
    }

    static JsonNode compute(JsonNode left, JsonNode right, DoubleBinaryOperator operator) {
        return isAbsent(left) ? left : node(operator.applyAsDouble(number(left), number(right)));
    }

    /** Of a text, by its code points. A negative index counts from the end. */
    static UnaryOperator<JsonNode> slice(int from, int to) {
        return value -> {
            if (isAbsent(value)) {
                return value;
            }
            int[] all = text(value).codePoints().toArray();
            IntUnaryOperator within =
                    index -> index < 0 ? Math.max(0, all.length + index) : Math.min(all.length, index);
            int first = within.applyAsInt(from);
            return TextNode.valueOf(new String(all, first, Math.max(0, within.applyAsInt(to) - first)));
        };
    }

    private UnaryOperator<JsonNode> format(String pattern) {
        DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder();
        parts(pattern, builder::appendPattern, builder::appendLiteral);
        DateTimeFormatter format = builder.toFormatter(Locale.ENGLISH).withZone(ZoneOffset.UTC);
        return value -> TextNode.valueOf(format.format(time(value)));
    }

    private static UnaryOperator<JsonNode> parse(String pattern) {
        StreamErrors.require(pattern.matches("(?s).*%[YyF].*"), "The pattern of strptime has no year.");
        StringBuilder translated = new StringBuilder();
        parts(
                pattern,
                letters -> translated.append(letters.replace('u', 'y')),
                literal -> translated.append(quoted(literal)));
        TimePattern parser = new TimePattern(translated.toString());
        return value -> fields(parser.read(bounded(value.asText()))
                .orElseThrow(() -> new DateTimeException("it does not fit the pattern of strptime"))
                .toInstant());
    }

    private static String quoted(String literal) {
        return literal.equals("'") ? "''" : "'" + literal.replace("'", "''") + "'";
    }

    private static void parts(String pattern, Consumer<String> letters, Consumer<String> literals) {
        TIME_PART.matcher(pattern).results().map(MatchResult::group).forEach(part -> {
            String known = TIME_PATTERNS.get(part);
            StreamErrors.require(
                    known != null || !part.startsWith("%"),
                    "Sluice's strftime and strptime have no " + part + ", only " + TIME_PATTERNS.keySet() + ".");
            if (known == null) {
                literals.accept(part);
            } else {
                letters.accept(known);
            }
        });
    }

    private static UnaryOperator<JsonNode> split(String separator) {
        StreamErrors.require(!separator.isEmpty(), "split needs a separator.");
        return value -> {
            ArrayNode parts = JsonNodeFactory.instance.arrayNode();
            Splitter.on(separator).split(text(value)).forEach(parts::add);
            return parts;
        };
    }

    private static JsonNode toNumber(JsonNode value) {
        if (value.isNumber()) {
            return value;
        }
        if (!text(value).matches("-?\\d{1,40}(\\.\\d{1,40})?")) {
            throw new BadRecord("a text is no number");
        }
        return DecimalNode.valueOf(new BigDecimal(value.asText()));
    }

    private Instant time(JsonNode value) {
        return value.path(FIELDS) instanceof POJONode last && last.getPojo() instanceof Instant time
                ? time
                : times.timeOrDay(value);
    }

    /** The fields of C's struct tm, and then the time itself, which no record can imitate. */
    private static JsonNode fields(Instant time) {
        OffsetDateTime utc = time.atOffset(ZoneOffset.UTC);
        return JsonNodeFactory.instance
                .arrayNode()
                .add(utc.getYear())
                .add(utc.getMonthValue() - 1)
                .add(utc.getDayOfMonth())
                .add(utc.getHour())
                .add(utc.getMinute())
                .add(utc.getSecond())
                .add(utc.getDayOfWeek().getValue() % 7)
                .add(utc.getDayOfYear() - 1)
                .addPOJO(time);
    }

    private static double number(JsonNode value) {
        if (!value.isNumber()) {
            throw new BadRecord("a value is no number");
        }
        return value.asDouble();
    }

    /** A whole number has no fraction and no exponent, as in jq. */
    private static JsonNode node(double number) {
        if (!Double.isFinite(number)) {
            throw new BadRecord("a number is too large, or divided by zero");
        }
        BigDecimal exact = BigDecimal.valueOf(number).stripTrailingZeros();
        return DecimalNode.valueOf(exact.setScale(Math.max(0, exact.scale())));
    }

    private static String text(JsonNode value) {
        if (!value.isTextual()) {
            throw new BadRecord("a value is no text");
        }
        return bounded(value.asText());
    }

    private static String bounded(String text) {
        if (text.length() > TEXT_CHARS_MAX) {
            throw new BadRecord("a text has more than " + TEXT_CHARS_MAX + " characters");
        }
        return text;
    }
}
