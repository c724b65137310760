package io.sluice.client.cli.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Attributes whose value is a JSON object. */
final class JsonText {
    static final String REDRIVE_POLICY = "RedrivePolicy";
    static final String REDRIVE_TARGET = "deadLetterTargetArn";

    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private JsonText() {}

    static Optional<ObjectNode> parse(String text) {
        try {
            return JSON.readTree(text) instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** Maps and lists for a JSON object, whatever its blanks and order; otherwise the text. */
    static Object meaning(String text) {
        return parse(text)
                .map(object -> JSON.convertValue(object, Object.class))
                .orElse(text);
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
