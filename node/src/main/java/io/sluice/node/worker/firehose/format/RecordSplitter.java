package io.sluice.node.worker.firehose.format;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Finds the records that a producer has packed into one. */
@FunctionalInterface
public interface RecordSplitter {
    RecordSplitter NONE = (record, parts) -> parts.accept(record);

    /** For objects that follow each other, with or without white space. */
    RecordSplitter JSON = RecordSplitter::splitJson;

    /** The same, but leaves other data whole, for a later step to reject. */
    RecordSplitter JSON_IF_VALID = (record, parts) -> (isJson(record) ? JSON : NONE).split(record, parts);

    /** May throw {@link BadRecord}, also after some parts. */
    void split(UserRecord record, Consumer<UserRecord> parts);

    /** For records that must be JSON. */
    default RecordSplitter afterByteOrderMark(RecordRules rules) {
        return rules == RecordRules.LOOSE
                ? this
                : (record, parts) -> split(RecordJson.withoutByteOrderMark(record), parts);
    }

    /** Leaves out empty parts. */
    static RecordSplitter at(byte[] delimiter) {
        String wanted = new String(delimiter, StandardCharsets.ISO_8859_1);
        return (record, parts) -> {
            String bytes = record.data().toString(StandardCharsets.ISO_8859_1);
            int from = 0;
            while (from < bytes.length()) {
                int found = bytes.indexOf(wanted, from);
                int to = found < 0 ? bytes.length() : found;
                if (to > from) {
                    parts.accept(record.slice(from, to));
                }
                from = to + wanted.length();
            }
        };
    }

    private static boolean isJson(UserRecord record) {
        try {
            splitJson(record, part -> {});
            return true;
        } catch (BadRecord other) {
            return false;
        }
    }

    private static void splitJson(UserRecord record, Consumer<UserRecord> parts) {
        try (JsonParser parser = RecordJson.tokens(record.data())) {
            parser.nextToken();
            do {
                if (!parser.isExpectedStartObjectToken()) {
                    throw new BadRecord("The record is not a series of JSON objects.");
                }
                int from = (int) parser.currentLocation().getByteOffset() - 1;
                parts.accept(record.slice(
                        from, (int) parser.skipChildren().currentLocation().getByteOffset()));
            } while (parser.nextToken() != null);
        } catch (IOException malformed) {
            throw RecordJson.invalid(record.data(), malformed);
        }
    }
}
