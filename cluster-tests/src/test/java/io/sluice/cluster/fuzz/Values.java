package io.sluice.cluster.fuzz;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Values for fields by their names: mostly legal ones, or ones from earlier responses, and some mutated. */
final class Values {
    private static final List<Long> EXTREMES = List.of(
            -1L, 0L, 1_001L, (long) Integer.MAX_VALUE, (long) Integer.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE);
    private static final List<String> ODD = List.of(
            "",
            " ",
            "\0",
            "\n",
            "\uffff",
            "\ud83d\ude00",
            "%",
            "\\",
            "\"",
            ":",
            "/",
            "*",
            "-",
            "(",
            "null",
            "true",
            "{}",
            "[]",
            "\"\"",
            "-1",
            "0",
            "1e999999999",
            "9".repeat(45),
            "[".repeat(5_000),
            "(".repeat(2_000),
            "a".repeat(70_000));
    private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|\\w+|.");
    private static final Pattern LEARNED =
            Pattern.compile("(handle|sharditerator|nexttoken|cursor|sequencenumber|messageid"
                    + "|(subscription|consumer|application|endpoint)arn)s?$");

    /** Fields that a call rarely gets far without. */
    private static final Pattern USUAL = Pattern.compile(
            "queue(url|name)|(stream|deliverystream|table|group|attribute)?name|topicarn|message(body)?|entries|records"
                    + "|data|partitionkey|id|key|item|s|endpoint|protocol|attributevalue"
                    + "|shard(id|iterator.*)|.*handle|(subscription|resource)arn");

    private final Random random;
    private final List<String> lines;
    private final Map<String, List<String>> legal = new HashMap<>();
    private final Map<String, String> learned = new HashMap<>();
    private String lastAttribute = "";

    Values(long seed) throws IOException {
        this.random = new Random(seed);
        this.lines = Resources.readLines(Resources.getResource("fuzz-values.txt"), StandardCharsets.UTF_8).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Long polls would only take time. */
    boolean sets(String field, boolean required) {
        return !plain(field).contains("wait")
                && ((required || USUAL.matcher(plain(field)).matches()) ? !oneIn(25) : oneIn(4));
    }

    int count() {
        return oneIn(10) ? oneOf(List.of(0, 2, 3, 11)) : 1;
    }

    long number() {
        return oneIn(4) ? oneOf(EXTREMES) : oneOf(List.of(1L, 1L, 2L, 4L, 48L));
    }

    String text(String field) {
        String name = plain(field).equals("attributevalue") ? lastAttribute : plain(field);
        Matcher kind = LEARNED.matcher(name);
        String value = kind.find()
                ? learned.getOrDefault(kind.group(1), "a")
                : oneOf(legal.computeIfAbsent(name, this::legal));
        if (name.equals("attributename")) {
            lastAttribute = plain(value);
        }
        // An endpoint stays as it is, so that no node is told to call anybody.
        return !name.equals("endpoint") && oneIn(value.startsWith("{") ? 2 : 8) ? mutated(value) : value;
    }

    void learn(String field, String value) {
        Matcher kind = LEARNED.matcher(plain(field));
        if (kind.find()) {
            learned.put(kind.group(1), value);
        }
    }

    String mutated(String text) {
        List<String> tokens =
                TOKEN.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(ArrayList::new));
        if (tokens.isEmpty() || oneIn(5)) {
            return oneOf(ODD);
        }
        int at = random.nextInt(tokens.size());
        String token = tokens.get(at);
        int cut = token.offsetByCodePoints(0, random.nextInt(token.codePointCount(0, token.length())));
        tokens.set(
                at,
                switch (random.nextInt(4)) {
                    case 0 -> oneOf(tokens);
                    case 1 -> token.substring(0, cut) + oneOf(ODD) + token.substring(token.offsetByCodePoints(cut, 1));
                    default -> oneOf(ODD);
                });
        return String.join("", tokens);
    }

    private List<String> legal(String name) {
        List<String> found = lines.stream()
                .map(line -> line.split(" = ", 2))
                .filter(parts -> name.matches(parts[0]))
                .flatMap(parts -> Stream.of(parts[1].split(" ; ")))
                .toList();
        return found.isEmpty() ? List.of("a", "b", "c") : found;
    }

    private static String plain(String field) {
        return field.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
