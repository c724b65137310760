package io.sluice.client.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Prints results. Uses no colors, so that the output is the same in a file. A method that fails to print or to wait
 * throws {@link CommandFailure}, so that no verb goes on as if its text had arrived.
 */
public final class Output {
    private final Format format;
    private final PrintWriter out;

    /** Output format. */
    enum Format {
        /** For people. */
        TABLE,
        /** For scripts; field names and their meaning are stable. */
        JSON
    }

    Output(Format format, PrintWriter out) {
        this.format = format;
        this.out = out;
    }

    public boolean json() {
        return format == Format.JSON;
    }

    /** Prints {@code object} as JSON or {@code text}, depending on the format. */
    public void print(Supplier<Map<String, Object>> object, Supplier<String> text) {
        if (json()) {
            object(object.get());
        } else {
            text(text.get());
        }
    }

    public void object(Map<String, Object> object) {
        line(toJson(object));
    }

    /** Prints one on each line, and flushes only after the last. */
    public void objects(List<Map<String, Object>> objects) {
        objects.forEach(object -> out.print(toJson(object) + "\n"));
        requireWritten();
    }

    private static String toJson(Map<String, Object> object) {
        try {
            return Json.MAPPER.writeValueAsString(object);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("maps, lists, texts and numbers are always JSON", e);
        }
    }

    /** Prints nothing for an empty text. */
    public void text(String text) {
        if (!text.isEmpty()) {
            line(text);
        }
    }

    /** Prints a line even if it is empty. */
    public void line(String text) {
        out.println(text);
        requireWritten();
    }

    /** Waits until the reader of a pipe has read all that was printed. Comes before a delete or a checkpoint. */
    public void awaitReader() throws InterruptedException {
        if (out instanceof StandardOutput standard) {
            standard.awaitReader();
        }
        requireWritten();
    }

    /** Waits until a file has on its disk the lines that did not fail. Comes before a delete or a checkpoint. */
    public void sync() {
        if (out instanceof StandardOutput standard && !standard.sync()) {
            requireWritten();
        }
    }

    private void requireWritten() {
        failure(out).ifPresent(failure -> {
            throw new CommandFailure(ExitCode.ERROR, failure);
        });
    }

    /** Flushes, and tells if anything could not be written. */
    public static Optional<String> failure(PrintWriter out) {
        if (!out.checkError()) {
            return Optional.empty();
        }
        Optional<String> cause = out instanceof StandardOutput standard ? standard.failure() : Optional.empty();
        return Optional.of(
                "cannot write the output" + cause.map(text -> ": " + text).orElse(""));
    }

    /** Returns a row for a table of measurements. */
    public static List<String> measure(String name, String format, Object value) {
        return List.of(name, String.format(Locale.ROOT, format, value));
    }

    /** Formats a table with a header in capitals and columns separated by two spaces. */
    public static String table(List<String> head, List<List<String>> rows) {
        int[] widths = head.stream().mapToInt(String::length).toArray();
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        StringBuilder table = new StringBuilder();
        line(table, head, widths);
        for (List<String> row : rows) {
            table.append('\n');
            line(table, row, widths);
        }
        return table.toString();
    }

    private static void line(StringBuilder table, List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            line.append(cells.get(i));
            line.append(" ".repeat(widths[i] - cells.get(i).length() + 2));
        }
        table.append(line.toString().stripTrailing());
    }

    /** Returns the queue name in a URL. */
    public static String name(String url) {
        return url.substring(url.lastIndexOf('/') + 1);
    }

    /** A table of two columns, ordered by the first. */
    public static String pairs(String head, Map<String, ?> values) {
        return table(
                List.of(head, "VALUE"),
                new TreeMap<>(values)
                        .entrySet().stream()
                                .map(entry -> List.of(entry.getKey(), String.valueOf(entry.getValue())))
                                .toList());
    }

    /** Loaded only for JSON output. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    /** A table of objects that have the same fields. */
    public static String rows(List<Map<String, Object>> objects) {
        return objects.isEmpty()
                ? "none"
                : table(
                        objects.get(0).keySet().stream()
                                .map(name -> name.toUpperCase(Locale.ROOT).replace('_', ' '))
                                .toList(),
                        objects.stream()
                                .map(object -> object.values().stream()
                                        .map(String::valueOf)
                                        .toList())
                                .toList());
    }
}
