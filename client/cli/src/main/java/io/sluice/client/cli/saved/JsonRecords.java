package io.sluice.client.cli.saved;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.text.SavedText;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;

/**
 * Reads JSON objects one at a time, in bounded memory. They may stand one on each line, over several lines, in arrays,
 * or in the {@code messages} of {@code receive -o json}. Every IOException names the input, and the line if it has one.
 */
final class JsonRecords {
    /** A message of 1 MiB takes 6 MiB if each of its characters is escaped. */
    static final int RECORD_CHARS_MAX = 7 << 20;

    private static final int RECORD_TOKENS_MAX = 20_000;
    private static final String WRAPPER = "messages";

    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            // The parser counts its tokens only if they have a limit.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxTokenCount(Long.MAX_VALUE)
                    .build())
            .build());

    private final String name;
    private final Listener listener;
    private final JsonParser parser;

    /** Where the record begins that is being read; 0 between records. */
    private long line;

    private long recordChars;
    private long tokensBefore;

    interface Listener {
        /** @throws IllegalArgumentException if the record is bad, which ends the reading */
        void accept(JsonNode record, long line) throws IOException;

        /** The input has nothing more for now, and the next read may block. */
        void idle() throws IOException;
    }

    private JsonRecords(String name, InputStream in, Listener listener) throws IOException {
        this.name = name;
        this.listener = listener;
        this.parser = JSON.createParser(new Bounded(SavedText.stream(name, in)));
    }

    static void read(String name, InputStream in, Listener listener) throws IOException {
        new JsonRecords(name, in, listener).readAll();
    }

    /** Parses a text that is one value. */
    static JsonNode parse(String text) {
        try {
            return JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("it is not valid JSON: " + e.getOriginalMessage(), e);
        }
    }

    private void readAll() throws IOException {
        try (parser) {
            while (parser.nextToken() != null) {
                if (parser.hasToken(JsonToken.START_ARRAY)) {
                    readArray();
                } else {
                    readRecordOrWrapper();
                }
            }
        } catch (JsonEOFException e) {
            throw bad("the input ends in the middle of its JSON");
        } catch (JsonProcessingException e) {
            long found = parser.currentLocation().getLineNr();
            throw bad("this is not valid JSON" + (line > 0 && found > line ? " up to line " + found : "") + ": "
                    + e.getOriginalMessage().replaceAll("\\s*\\(for \\w+ starting at .*", ""));
        } catch (IllegalArgumentException e) {
            throw bad(String.valueOf(e.getMessage()));
        }
    }

    private void readArray() throws IOException {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            begin();
            accept(JSON.readTree(parser));
        }
    }

    private void readRecordOrWrapper() throws IOException {
        begin();
        String first = parser.nextFieldName();
        if (first == null) {
            accept(JSON.createObjectNode());
        } else if (!first.equals(WRAPPER)) {
            accept(JSON.readTree(parser));
        } else if (parser.nextToken() == JsonToken.START_ARRAY) {
            line = 0;
            readArray();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                parser.skipChildren();
            }
        } else {
            throw bad(WRAPPER + " must be an array");
        }
    }

    private void begin() throws IOException {
        line = parser.currentTokenLocation().getLineNr();
        if (!parser.hasToken(JsonToken.START_OBJECT)) {
            throw bad("a record is a JSON object such as {\"body\": \"text\"}");
        }
    }

    private void accept(JsonNode record) throws IOException {
        listener.accept(record, line);
        line = 0;
        recordChars = 0;
        tokensBefore = parser.currentTokenCount();
    }

    private IOException bad(String why) {
        return bad(name, line > 0 ? line : parser.currentLocation().getLineNr(), why);
    }

    static IOException bad(String name, long line, String why) {
        return new IOException(name + ", line " + line + ": " + why);
    }

    /** Checks the size of the record each time that the parser fills its buffer. */
    private final class Bounded extends FilterReader {
        Bounded(Reader in) {
            super(in);
        }

        @Override
        public int read(char[] chars, int offset, int length) throws IOException {
            if (recordChars > RECORD_CHARS_MAX || parser.currentTokenCount() - tokensBefore > RECORD_TOKENS_MAX) {
                throw bad("the record is too long; a message has at most 1 MiB");
            }
            if (!in.ready()) {
                listener.idle();
            }
            int count = in.read(chars, offset, length);
            recordChars += Math.max(0, count);
            return count;
        }
    }
}
