package io.sluice.client.cli.support;

import io.sluice.client.file.SavedText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Groups the arguments of a command, or else the lines of standard input, into batches. */
public final class InputBatches {
    private final int countMax;
    private final int bytesMax;
    private final Consumer<List<String>> send;
    private final List<String> batch = new ArrayList<>();
    private long bytes;
    private long sent;

    public InputBatches(int countMax, int bytesMax, Consumer<List<String>> send) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
        this.send = send;
    }

    /** Returns how many texts were sent. After a failure {@code err} says how many were sent before it. */
    public long sendAll(List<String> words, PrintWriter err) throws IOException {
        try {
            if (words.isEmpty()) {
                addLines(SavedText.open(BodyText.STDIN, System.in), err);
            } else {
                words.forEach(word -> BodyText.warnIfFile(word, err));
                BodyText.all(words).forEach(this::add);
            }
            flush();
            return sent;
        } catch (IOException | RuntimeException e) {
            if (sent > 0) {
                err.println("sluice: the first " + sent + " were sent before this error");
            }
            throw e;
        }
    }

    /** Skips empty lines, and does not hold back those of a slow pipe. */
    private void addLines(BufferedReader lines, PrintWriter err) throws IOException {
        boolean warned = false;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (!line.isEmpty()) {
                if (!warned && line.strip().matches("[\\[{]?")) {
                    warned = true;
                    err.println("sluice: warning: each line is sent by itself, "
                            + (line.isBlank()
                                    ? "even one with only blanks"
                                    : "but this looks like JSON over several lines; use @FILE, or jq -c"));
                }
                add(line);
            }
            if (!lines.ready() && System.in.available() == 0) {
                flush();
            }
        }
    }

    private void add(String text) {
        int size = text.getBytes(StandardCharsets.UTF_8).length;
        if (batch.size() == countMax || bytes + size > bytesMax) {
            flush();
        }
        batch.add(text);
        bytes += size;
    }

    private void flush() {
        if (!batch.isEmpty()) {
            send.accept(List.copyOf(batch));
            sent += batch.size();
            batch.clear();
            bytes = 0;
        }
    }
}
