package io.sluice.node.worker.firehose.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Optional;

/** Parses records as JSON in UTF-8. */
public final class RecordJson {
    /** A tree is many times the size of its text, and each batch that is being encoded holds one. */
    private static final int TOKENS_MAX = 200_000;

    private static final ByteString BYTE_ORDER_MARK = ByteString.fromHex("efbbbf");
    private static final ByteString GZIP = ByteString.fromHex("1f8b08");
    private static final ByteString ZSTANDARD = ByteString.fromHex("28b52ffd");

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
            throw invalid(data, malformed);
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
            throw invalid(data, malformed);
        }
    }

    static JsonParser tokens(ByteString data) throws IOException {
        return STREAMING.createParser(data.newInput());
    }

    /** Editors and programs on Windows begin their text with such a mark. */
    public static UserRecord withoutByteOrderMark(UserRecord record) {
        return record.data().startsWith(BYTE_ORDER_MARK)
                ? record.slice(BYTE_ORDER_MARK.size(), record.data().size())
                : record;
    }

    /** Its name, if the data begins like a compressed file. */
    static Optional<String> compression(ByteString data) {
        if (data.startsWith(GZIP)) {
            return Optional.of("gzip");
        }
        return data.startsWith(ZSTANDARD) ? Optional.of("Zstandard") : Optional.empty();
    }

    static BadRecord invalid(ByteString data, Exception cause) {
        return new BadRecord(compression(data)
                .map(name -> "The record is compressed with " + name + ", so it cannot be read as JSON.")
                .orElseGet(() -> problem(data, cause)));
    }

    private static String problem(ByteString data, Exception cause) {
        if (cause instanceof StreamConstraintsException) {
            return "The record's JSON is nested too deeply, or has too many or too long values.";
        }
        if (!data.isValidUtf8()) {
            return "The record is not in UTF-8.";
        }
        if (data.startsWith(BYTE_ORDER_MARK)) {
            return "The record begins with a byte order mark.";
        }
        if (cause instanceof MismatchedInputException) {
            return "The record has several JSON values. Split it with --split-json or RecordDeAggregation.";
        }
        return cause instanceof JsonProcessingException parsing && parsing.getLocation() != null
                ? "The record is not valid JSON near byte "
                        + parsing.getLocation().getByteOffset() + "."
                : "The record is not valid JSON.";
    }
}
