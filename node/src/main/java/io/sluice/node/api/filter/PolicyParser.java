package io.sluice.node.api.filter;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.sluice.node.api.message.JsonObjects;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Parses keys, nesting and {@code $or} into alternatives, each a list of conditions that must all hold. */
final class PolicyParser {
    private static final int BYTES_MAX = 262_144;
    private static final int KEYS_MAX = 5;
    private static final int COMBINATIONS_MAX = 150;
    private static final int DEPTH_MAX = 150;
    private static final int WILDCARD_POINTS_MAX = 100;
    private static final Set<String> OPERATORS = Set.of(
            "anything-but",
            "cidr",
            "equals-ignore-case",
            "exactly",
            "exists",
            "numeric",
            "prefix",
            "suffix",
            "wildcard");

    private final PolicyTokens tokens;

    /** Lambda's patterns have no limit on keys and values, and take null for a value. */
    private final boolean ofLambda;

    private final Set<String> keys = new HashSet<>();
    private long wildcardPoints;

    private PolicyParser(PolicyTokens tokens, boolean ofLambda) {
        this.tokens = tokens;
        this.ofLambda = ofLambda;
    }

    static List<List<FieldCondition>> parse(String text, boolean ofLambda) {
        if (text.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
            throw InvalidFilterException.of("must be at most " + BYTES_MAX + " bytes long in UTF-8 encoding");
        }
        try {
            String compact = JsonObjects.read(text).toString();
            try (JsonParser parser = JsonObjects.tokens(compact)) {
                PolicyTokens tokens = new PolicyTokens(parser, compact);
                tokens.require(tokens.next() == JsonToken.START_OBJECT, "Filter is not an object");
                return new PolicyParser(tokens, ofLambda).object(List.of(), 1, false);
            }
        } catch (IOException | NumberFormatException malformed) {
            throw InvalidFilterException.of(JsonObjects.problem(malformed));
        }
    }

    private List<List<FieldCondition>> object(List<String> path, int depth, boolean inOr) throws IOException {
        List<List<FieldCondition>> alternatives = List.of(List.of());
        tokens.require(tokens.next() != JsonToken.END_OBJECT, "Empty objects are not allowed");
        do {
            String key = tokens.text();
            tokens.require(
                    !inOr || !OPERATORS.contains(key), key + " is a reserved name and cannot be used inside $or");
            alternatives = both(alternatives, key.equals("$or") ? or(path, depth) : member(key, path, depth));
        } while (tokens.next() != JsonToken.END_OBJECT);
        return alternatives;
    }

    private List<List<FieldCondition>> or(List<String> path, int depth) throws IOException {
        tokens.require(tokens.next() == JsonToken.START_ARRAY, "It must be an Array followed with $or.");
        List<List<FieldCondition>> alternatives = new ArrayList<>();
        int branches = 0;
        while (tokens.next() != JsonToken.END_ARRAY) {
            tokens.require(
                    tokens.current() == JsonToken.START_OBJECT,
                    "Only JSON object is allowed in array of $or relationship.");
            alternatives.addAll(object(path, depth, true));
            limit(alternatives.size(), COMBINATIONS_MAX);
            branches++;
        }
        tokens.require(branches >= 2, "There must have at least 2 Objects in $or relationship.");
        return alternatives;
    }

    private List<List<FieldCondition>> member(String key, List<String> parent, int depth) throws IOException {
        List<String> path = concat(parent, List.of(key.split("\\.", -1)));
        limit(path.size(), DEPTH_MAX);
        if (tokens.next() == JsonToken.START_OBJECT) {
            return object(path, depth + 1, false);
        }
        tokens.require(tokens.current() == JsonToken.START_ARRAY, "\"" + key + "\" must be an object or an array");
        RuleParser rules = new RuleParser(tokens, ofLambda);
        FieldCondition condition = new FieldCondition(path, depth, rules.parse());
        wildcardPoints += rules.wildcardPoints();
        if (wildcardPoints > WILDCARD_POINTS_MAX) {
            throw new InvalidFilterException("Wildcard complexity too high");
        }
        if (!ofLambda && keys.add(String.join(".", path)) && keys.size() > KEYS_MAX) {
            throw InvalidFilterException.of("Filter policy can not have more than " + KEYS_MAX + " keys");
        }
        return List.of(List.of(condition));
    }

    private List<List<FieldCondition>> both(List<List<FieldCondition>> left, List<List<FieldCondition>> right) {
        limit(combinations(left) * combinations(right), COMBINATIONS_MAX);
        return left.stream()
                .flatMap(one -> right.stream().map(other -> concat(one, other)))
                .toList();
    }

    private long combinations(List<List<FieldCondition>> alternatives) {
        if (ofLambda) {
            return alternatives.size();
        }
        long sum = 0;
        for (List<FieldCondition> conditions : alternatives) {
            sum += conditions.stream()
                    .mapToLong(condition -> (long) condition.rules().size() * condition.depth())
                    .reduce(1, Math::multiplyExact);
        }
        return sum;
    }

    private static void limit(long value, int max) {
        if (value > max) {
            throw InvalidFilterException.of("Filter policy is too complex");
        }
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
