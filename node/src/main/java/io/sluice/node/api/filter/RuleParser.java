package io.sluice.node.api.filter;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Parses the array of rules of one key. */
final class RuleParser {
    private static final String ONE_KEY = "Only one key allowed in match expression";
    private static final String IGNORE_CASE = "equals-ignore-case";
    private static final Set<String> TEXT_OPERATORS = Set.of("prefix", "suffix", "wildcard", IGNORE_CASE);

    private final PolicyTokens tokens;
    private final Predicate<JsonNode> isValue;
    private long points;
    private int wildcards;

    RuleParser(PolicyTokens tokens, boolean nullIsValue) {
        this.tokens = tokens;
        this.isValue = value -> nullIsValue || !value.isNull();
    }

    List<Predicate<Field>> parse() throws IOException {
        List<Predicate<Field>> rules = new ArrayList<>();
        while (tokens.next() != JsonToken.END_ARRAY) {
            rules.add(tokens.current() == JsonToken.START_OBJECT ? expression() : anyValue(literal()));
        }
        tokens.require(!rules.isEmpty(), "Empty arrays are not allowed");
        return rules;
    }

    /** AWS's measure of the wildcards that were parsed. */
    long wildcardPoints() {
        return points * wildcards;
    }

    private Predicate<JsonNode> literal() throws IOException {
        JsonToken token = tokens.current();
        tokens.require(token.isScalarValue(), "Match value must be String, number, true, false, or null");
        if (token.isNumeric()) {
            return comparison("=", tokens.number());
        }
        return token == JsonToken.VALUE_STRING ? textual(tokens.text()::equals) : value -> value.asToken() == token;
    }

    private Predicate<Field> expression() throws IOException {
        tokens.require(tokens.next() == JsonToken.FIELD_NAME, "Match expression name not found");
        String operator = tokens.text();
        tokens.next();
        Predicate<Field> rule = switch (operator) {
            case "exists" -> exists();
            case "numeric" -> anyValue(numeric());
            case "anything-but" -> anyValue(isValue.and(excluded().negate()));
            case "cidr" -> anyValue(textual(CidrPattern.parse(string("prefix"))));
            case "exactly" -> anyValue(textual(string("exact")::equals));
            case "prefix", "suffix" -> anyValue(affix(operator));
            case "wildcard", IGNORE_CASE -> anyValue(text(operator, false));
            default -> throw tokens.error("Unrecognized match type " + operator);
        };
        tokens.require(tokens.next() == JsonToken.END_OBJECT, ONE_KEY);
        return rule;
    }

    private Predicate<Field> exists() {
        tokens.require(tokens.current().isBoolean(), "exists match pattern must be either true or false.");
        Predicate<Field> exists = anyValue(isValue);
        return tokens.current() == JsonToken.VALUE_TRUE ? exists : exists.negate();
    }

    private Predicate<JsonNode> affix(String operator) throws IOException {
        if (tokens.current() != JsonToken.START_OBJECT) {
            return text(operator, false);
        }
        tokens.next();
        tokens.require(tokens.text().equals(IGNORE_CASE), "Unsupported " + operator + " pattern: " + tokens.text());
        tokens.next();
        Predicate<JsonNode> test = text(operator, true);
        tokens.require(tokens.next() == JsonToken.END_OBJECT, ONE_KEY);
        return test;
    }

    private Predicate<JsonNode> text(String operator, boolean ignoreCase) throws IOException {
        String pattern = string(operator);
        int length = pattern.length();
        return switch (operator) {
            case "prefix" -> textual(text -> text.regionMatches(ignoreCase, 0, pattern, 0, length));
            case "suffix" ->
                textual(text -> text.regionMatches(ignoreCase, text.length() - length, pattern, 0, length));
            case "wildcard" -> textual(wildcard(pattern));
            default -> textual(pattern::equalsIgnoreCase);
        };
    }

    private WildcardPattern wildcard(String text) {
        WildcardPattern pattern = WildcardPattern.parse(text);
        points += pattern.points();
        wildcards++;
        return pattern;
    }

    private Predicate<JsonNode> excluded() throws IOException {
        points++;
        if (tokens.current() != JsonToken.START_OBJECT) {
            return oneOrMany(() -> {
                tokens.require(
                        tokens.current() == JsonToken.VALUE_STRING
                                || tokens.current().isNumeric(),
                        "Value of anything-but must be an array or single string/number value.");
                return literal();
            });
        }
        tokens.next();
        String operator = tokens.text();
        tokens.require(TEXT_OPERATORS.contains(operator), "Unsupported anything-but pattern: " + operator);
        tokens.next();
        Predicate<JsonNode> test = oneOrMany(() -> text(operator, false));
        tokens.require(tokens.next() == JsonToken.END_OBJECT, ONE_KEY);
        return test;
    }

    private interface Element {
        Predicate<JsonNode> parse() throws IOException;
    }

    private Predicate<JsonNode> oneOrMany(Element element) throws IOException {
        if (tokens.current() != JsonToken.START_ARRAY) {
            return element.parse();
        }
        List<Predicate<JsonNode>> tests = new ArrayList<>();
        while (tokens.next() != JsonToken.END_ARRAY) {
            tests.add(element.parse());
        }
        tokens.require(!tests.isEmpty(), "Empty arrays are not allowed");
        return value -> tests.stream().anyMatch(test -> test.test(value));
    }

    private Predicate<JsonNode> numeric() throws IOException {
        tokens.require(tokens.current() == JsonToken.START_ARRAY, "Value of numeric must be an array.");
        tokens.require(tokens.next() == JsonToken.VALUE_STRING, "Invalid member in numeric match: " + tokens.text());
        String lower = tokens.text();
        tokens.next();
        tokens.require(lower.matches("=|[<>]=?"), "Unrecognized numeric range operator: " + lower);
        BigDecimal bottom = operand(lower);
        if (tokens.next() == JsonToken.END_ARRAY) {
            return comparison(lower, bottom);
        }
        tokens.require(lower.startsWith(">"), "Too many elements in numeric expression");
        String upper = tokens.text();
        tokens.require(tokens.current() == JsonToken.VALUE_STRING, "Bad value in numeric range: " + upper);
        tokens.require(upper.matches("<=?"), "Bad numeric range operator: " + upper);
        tokens.next();
        BigDecimal top = operand(upper);
        tokens.require(tokens.next() == JsonToken.END_ARRAY, "Too many terms in numeric range expression");
        tokens.require(bottom.compareTo(top) < 0, "Bottom must be less than top");
        return comparison(lower, bottom).and(comparison(upper, top));
    }

    private BigDecimal operand(String operator) throws IOException {
        String name = operator.equals("=") ? "equals" : operator;
        tokens.require(tokens.current().isNumeric(), "Value of " + name + " must be numeric");
        return tokens.number();
    }

    private String string(String operator) throws IOException {
        tokens.require(tokens.current() == JsonToken.VALUE_STRING, operator + " match pattern must be a string");
        return tokens.text();
    }

    private static Predicate<JsonNode> comparison(String operator, BigDecimal bound) {
        IntPredicate holds = switch (operator) {
            case "<" -> order -> order < 0;
            case "<=" -> order -> order <= 0;
            case ">" -> order -> order > 0;
            case ">=" -> order -> order >= 0;
            default -> order -> order == 0;
        };

        return value -> value.isNumber() && holds.test(value.decimalValue().compareTo(bound));
    }

    private static Predicate<JsonNode> textual(Predicate<String> test) {
        return value -> value.isTextual() && test.test(value.textValue());
    }

    private static Predicate<Field> anyValue(Predicate<JsonNode> test) {
        return field -> field.values().stream().anyMatch(test);
    }
}
