package io.sluice.node.api.message;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;

/** Parses JSON that users wrote. Of repeated keys the last wins, and numbers keep all their digits. */
public final class JsonObjects {
    /** Enough for any text of 1 MiB, the largest message. A tree is many times the size of its text. */
    private static final int TOKENS_MAX = 1 << 20;

    private static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(TOKENS_MAX)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private JsonObjects() {}

    /** Empty if the text is not one JSON object. */
    public static Optional<ObjectNode> parse(String text) {
        return parseValue(text) instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
    }

    /** A missing node if the text is not one JSON value. */
    public static JsonNode parseValue(String text) {
        try {
            return read(text);
        } catch (JsonProcessingException malformed) {
            return JSON.missingNode();
        }
    }

    public static JsonNode read(String text) throws JsonProcessingException {
        try {
            return JSON.readTree(text);
        } catch (NumberFormatException e) {
            throw new JsonParseException(null, "Number is out of range", e);
        }
    }

    public static JsonParser tokens(String text) throws IOException {
        return JSON.createParser(text);
    }

    /** Says why a text is no JSON, and where. */
    public static String problem(Exception malformed) {
        return "failed to parse JSON. " + cause(malformed);
    }

    private static String cause(Exception malformed) {
        if (!(malformed instanceof JsonProcessingException json) || json.getLocation() == null) {
            return String.valueOf(malformed.getMessage());
        }
        return json.getOriginalMessage().replaceFirst("(?s) \\([^(]*\\[Source: .*", "") + " at line "
                + json.getLocation().getLineNr() + ", column "
                + json.getLocation().getColumnNr();
    }
}
