package io.sluice.client.cli.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Attributes whose value is a JSON object. */
final class JsonText {
    static final String REDRIVE_POLICY = "RedrivePolicy";
    static final String REDRIVE_TARGET = "deadLetterTargetArn";

    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

    /** Includes an escaped backslash, so that a slash behind it is not taken for an escaped one. */
    private static final Pattern UNLIKE_YAML =
            Pattern.compile("\\\\[\\\\/]|[\\t\\x7f-\\x9f\\x{2028}\\x{2029}\\x{fffe}\\x{ffff}]");

    private JsonText() {}

    static Optional<ObjectNode> parse(String text) {
        try {
            return JSON.readTree(text) instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** Maps and lists for a JSON object or a list of them, whatever its blanks and order; otherwise the text. */
    static Object meaning(String text) {
        try {
            JsonNode value = JSON.readTree(text);
            return value.isObject() || value.path(0).isObject() ? JSON.convertValue(value, Object.class) : text;
        } catch (JsonProcessingException e) {
            return text;
        }
    }

    /**
     * Returns a JSON document as YAML reads it, on the same lines; any other text unchanged. YAML refuses tabs, the
     * escape of a slash, and some characters that JSON need not escape.
     */
    static String asYaml(String text) {
        if (!UNLIKE_YAML.matcher(text).find() || parse(text).isEmpty()) {
            return text;
        }
        return UNLIKE_YAML
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group()) {
                            case "\t" -> " ";
                            case "\\/" -> "/";
                            case "\\\\" -> found.group();
                            default -> "\\u%04x".formatted((int) found.group().charAt(0));
                        }));
    }

    /** Replaces the dead-letter queue in a RedrivePolicy. */
    static String withTarget(String policy, UnaryOperator<String> change) {
        return parse(policy)
                .filter(object -> object.has(REDRIVE_TARGET))
                .map(object -> object.put(
                                REDRIVE_TARGET,
                                change.apply(object.path(REDRIVE_TARGET).asText()))
                        .toString())
                .orElse(policy);
    }
}
