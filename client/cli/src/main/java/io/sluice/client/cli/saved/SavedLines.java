package io.sluice.client.cli.saved;

import java.util.regex.Pattern;

/** Recognizes the lines that verbs write with {@code -o json}, for verbs that would take them as bodies. */
public final class SavedLines {
    private static final Pattern MESSAGE =
            Pattern.compile("(\\{\"messages\":\\[)?\\{\"message_id\":\"[0-9a-f-]{36}\",\"(receipt|sent|state)\":");
    private static final Pattern RECORD =
            Pattern.compile("\\{\"shard\":\"[^\"]+\",\"sequence_number\":\"[0-9]+\",\"arrival\":");

    private SavedLines() {}

    /** Whether the line is a message of a queue or a record of a stream. */
    public static boolean isSaved(String line) {
        return MESSAGE.matcher(line).lookingAt() || isStreamRecord(line);
    }

    public static boolean isStreamRecord(String line) {
        return RECORD.matcher(line).lookingAt();
    }
}
