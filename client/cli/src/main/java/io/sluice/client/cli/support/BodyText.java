package io.sluice.client.cli.support;

import io.sluice.text.SavedText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads text arguments: the text itself, {@code @FILE} or {@code -} for standard input. */
public final class BodyText {
    public static final String STDIN = "standard input";
    public static final String HELP = "@FILE reads a file, - reads all of stdin, and @@TEXT is text that starts with @."
            + " The name of a file without @ is refused.";

    private BodyText() {}

    /** Returns each argument as a {@link #message}. */
    public static List<String> all(List<String> words) throws IOException {
        if (Collections.frequency(words, "-") > 1) {
            throw new IllegalArgumentException("- reads all of " + STDIN + " as one message; give it only once");
        }
        List<String> texts = new ArrayList<>();
        for (String word : words) {
            texts.add(message(word));
        }
        return texts;
    }

    /** Returns the text of an argument that is a message. */
    public static String message(String word) throws IOException {
        refuseFileName(word);
        return of(word);
    }

    /** Returns the text of an argument. */
    private static String of(String word) throws IOException {
        if (word.equals("-")) {
            return SavedText.read(STDIN, System.in);
        }
        if (!word.startsWith("@")) {
            return word;
        }
        if (word.startsWith("@@")) {
            return word.substring(1);
        }
        Path file = Path.of(word.substring(1));
        if (!Files.exists(file)) {
            throw new IOException("there is no file " + file + "; for text that starts with @, write @" + word);
        }
        return SavedText.read(file);
    }

    /** Reads each value as a {@link #setting}. */
    public static Map<String, String> settings(Map<String, String> given) throws IOException {
        Map<String, String> read = new LinkedHashMap<>(given);
        for (Map.Entry<String, String> entry : read.entrySet()) {
            entry.setValue(setting(entry.getValue()));
        }
        return read;
    }

    /** The value or its {@code @FILE}. Refuses an empty file, which would silently remove a filter or policy. */
    public static String setting(String value) throws IOException {
        if (!value.startsWith("@")) {
            return value;
        }
        String text = of(value).strip();
        if (text.isEmpty()) {
            throw new IOException("the file " + value.substring(1) + " is empty");
        }
        return text;
    }

    /** Whoever names a file nearly always means its content, and a message cannot be taken back. */
    public static void refuseFileName(String word) {
        if (!word.equals("-") && !word.startsWith("@") && new File(word).isFile()) {
            throw new IllegalArgumentException(
                    word + " is a file: for its content, write @" + word + "; to send its name, give that on " + STDIN);
        }
    }
}
