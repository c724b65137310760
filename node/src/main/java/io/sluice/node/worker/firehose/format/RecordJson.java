package io.sluice.node.worker.firehose.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import java.io.IOException;

/** Parses records as JSON in UTF-8. */
public final class RecordJson {
    /** A tree is many times the size of its text, and each bucket's thread holds one. */
    private static final int TOKENS_MAX = 200_000;

    private static final JsonFactory STREAMING = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();
    private static final ObjectMapper TREES = JsonMapper.builder(STREAMING
                    .rebuild()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(TOKENS_MAX)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private RecordJson() {}

    /** Throws {@link BadRecord} unless the data is one JSON object. */
    public static JsonNode object(ByteString data) {
        try {
            JsonNode parsed = TREES.readTree(data.newInput());
            if (parsed.isObject()) {
                return parsed;
            }
        } catch (IOException | NumberFormatException malformed) {
            throw invalid(malformed);
        }
        throw new BadRecord("The record is not a JSON object.");
    }

    /** Throws {@link BadRecord} unless the data is one JSON value. Builds no tree. */
    public static void validate(ByteString data) {
        try (JsonParser parser = tokens(data)) {
            if (!data.isValidUtf8()
                    || parser.nextToken() == null
                    || parser.skipChildren().nextToken() != null) {
                throw new BadRecord("The record is not one JSON value in UTF-8.");
            }
        } catch (IOException malformed) {
            throw invalid(malformed);
        }
    }

    static JsonParser tokens(ByteString data) throws IOException {
        return STREAMING.createParser(data.newInput());
    }

    static BadRecord invalid(Exception cause) {
        return new BadRecord(
                cause instanceof StreamConstraintsException
                        ? "The record's JSON is nested too deeply, or has too many or too long values."
                        : "The record is not valid JSON.");
    }
}
