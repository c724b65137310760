package io.sluice.node.worker.firehose.query;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.node.api.stream.StreamErrors;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Compiles a partition query to a filter for each key. No filter repeats another, so their work is bounded. */
final class QueryParser {
    private static final Pattern TOKEN = Pattern.compile("\"[^\"\\\\]*+\"|\\.\\w++|\\d++\\.\\d++|\\w++|//|\\S");

    /** Of one key: the paths, functions, slices, literals and parentheses. */
    private static final int TERMS_MAX = 48;

    private final Deque<String> tokens = new ArrayDeque<>();
    private final QueryFunctions functions;
    private int terms;

    QueryParser(String query, QueryFunctions functions) {
        this.functions = functions;
        TOKEN.matcher(query).results().forEach(token -> tokens.add(token.group()));
    }

    Map<String, UnaryOperator<JsonNode>> object() {
        Map<String, UnaryOperator<JsonNode>> filters = new TreeMap<>();
        expect("{");
        do {
            String token = next();
            require(isText(token) || token.matches("\\w+"), "expected the name of a key instead of " + token);
            String key = unquoted(token);
            terms = 0;
            filters.put(key, skip(":") ? pipe() : value -> value.path(key));
        } while (skip(",") && !peek().equals("}"));
        expect("}");
        require(tokens.isEmpty(), "it goes on after its object");
        return filters;
    }

    private UnaryOperator<JsonNode> pipe() {
        UnaryOperator<JsonNode> first = alternatives();
        return skip("|") ? then(first, pipe()) : first;
    }

    private UnaryOperator<JsonNode> alternatives() {
        UnaryOperator<JsonNode> first = product();
        if (!skip("//")) {
            return first;
        }
        UnaryOperator<JsonNode> other = alternatives();
        return value -> {
            JsonNode found = first.apply(value);
            return QueryFunctions.isAbsent(found) || found.equals(BooleanNode.FALSE) ? other.apply(value) : found;
        };
    }

    private UnaryOperator<JsonNode> product() {
        UnaryOperator<JsonNode> result = term();
        while (peek().equals("/") || peek().equals("*")) {
            boolean divides = next().equals("/");
            UnaryOperator<JsonNode> left = result;
            UnaryOperator<JsonNode> right = term();
            result = value -> QueryFunctions.compute(
                    left.apply(value), right.apply(value), divides ? (a, b) -> a / b : (a, b) -> a * b);
        }
        return result;
    }

    private UnaryOperator<JsonNode> term() {
        UnaryOperator<JsonNode> result = peek().startsWith(".") ? step() : operand();
        while (peek().startsWith(".") || peek().equals("[")) {
            result = then(result, step());
        }
        return result;
    }

    private UnaryOperator<JsonNode> operand() {
        String token = nextTerm();
        if (token.equals("(")) {
            UnaryOperator<JsonNode> inner = pipe();
            expect(")");
            return inner;
        }
        if (isText(token) || token.matches("\\d{1,18}(\\.\\d{1,18})?")) {
            JsonNode literal =
                    isText(token) ? TextNode.valueOf(unquoted(token)) : DecimalNode.valueOf(new BigDecimal(token));
            return any -> literal;
        }
        require(
                QueryFunctions.NAMES.contains(token),
                "Sluice has no " + token + ", only paths, slices, /, *, // and "
                        + String.join(", ", QueryFunctions.NAMES)
                        + ". strftime itself reads ISO 8601, seconds and milliseconds");
        if (!QueryFunctions.WITH_TEXT.contains(token)) {
            return functions.named(token, "");
        }
        expect("(");
        String argument = next();
        require(isText(argument), token + " takes a text in quotes, without a backslash");
        expect(")");
        return functions.named(token, unquoted(argument));
    }

    /** One of .name, ."name", .["name"], .[0], .[0:10], and a dot alone. */
    private UnaryOperator<JsonNode> step() {
        String token = nextTerm();
        if (token.length() > 1) {
            return member(token.substring(1));
        }
        if (token.equals(".") && !skip("[")) {
            return isText(peek()) ? member(unquoted(next())) : value -> value;
        }
        UnaryOperator<JsonNode> result = isText(peek()) ? member(unquoted(next())) : indexOrSlice();
        expect("]");
        return result;
    }

    private UnaryOperator<JsonNode> indexOrSlice() {
        String from = peek().equals(":") ? "0" : index();
        int first = Integer.parseInt(from);
        if (!skip(":")) {
            return first < 0 ? value -> value.path(value.size() + first) : member(from);
        }
        return QueryFunctions.slice(first, peek().equals("]") ? Integer.MAX_VALUE : Integer.parseInt(index()));
    }

    private String index() {
        String token = (skip("-") ? "-" : "") + next();
        require(token.matches("-?\\d{1,6}"), "expected an index instead of " + token);
        return token;
    }

    private static UnaryOperator<JsonNode> member(String name) {
        JsonPointer pointer = JsonPointer.empty().appendProperty(name);
        return value -> value.at(pointer);
    }

    private static UnaryOperator<JsonNode> then(UnaryOperator<JsonNode> first, UnaryOperator<JsonNode> second) {
        return value -> second.apply(first.apply(value));
    }

    private static boolean isText(String token) {
        return token.length() > 1 && token.startsWith("\"");
    }

    private static String unquoted(String token) {
        return token.replace("\"", "");
    }

    private String peek() {
        return tokens.isEmpty() ? "" : tokens.element();
    }

    private String nextTerm() {
        require(++terms <= TERMS_MAX, "a key has more than " + TERMS_MAX + " steps");
        return next();
    }

    private String next() {
        require(!tokens.isEmpty(), "it ends too early");
        return tokens.remove();
    }

    private boolean skip(String token) {
        return peek().equals(token) && tokens.poll() != null;
    }

    private void expect(String wanted) {
        String token = next();
        require(token.equals(wanted), "expected " + wanted + " instead of " + token);
    }

    private static void require(boolean condition, String problem) {
        StreamErrors.require(condition, "The MetadataExtractionQuery is invalid: " + problem + ".");
    }
}
