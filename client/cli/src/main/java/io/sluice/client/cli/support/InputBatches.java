package io.sluice.client.cli.support;

import io.sluice.client.SluiceException;
import io.sluice.text.SavedText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Groups the arguments of a command, or else the lines of standard input, into batches. */
public final class InputBatches {
    private static final Pattern BEGINS_JSON = Pattern.compile("[\\[{][\\s\\[{]*+(\"|[]}]|$)");
    private static final String UNFINISHED_JSON_ENDS = "[{,:";

    private final int countMax;
    private final int bytesMax;
    private final Consumer<List<String>> send;
    private final List<String> batch = new ArrayList<>();
    private long bytes;
    private long sent;
    private int sending;

    public InputBatches(int countMax, int bytesMax, Consumer<List<String>> send) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
        this.send = send;
    }

    /** Returns how many texts were sent. After a failure {@code err} says how many were sent before it. */
    public long sendAll(List<String> words, PrintWriter err) throws IOException {
        try {
            send(words);
            return sent;
        } catch (IOException | RuntimeException e) {
            boolean noTarget = e instanceof SluiceException ours && ExecutionErrors.code(ours) == ExitCode.NOT_FOUND;
            if (sent > 0 || (sending > 1 && !noTarget)) {
                err.println("sluice: " + sent + " were sent before this error"
                        + (sending > 0 ? ", and perhaps some of the next " + sending : ""));
            }
            throw e;
        }
    }

    /** Like {@link #sendAll}, for a caller that counts by itself. */
    public void send(List<String> words) throws IOException {
        if (words.isEmpty()) {
            addLines(SavedText.lines(BodyText.STDIN, System.in));
        } else {
            BodyText.all(words).forEach(this::add);
        }
        flush();
    }

    /** Skips blank lines, and does not hold back those of a slow pipe. */
    private void addLines(BufferedReader lines) throws IOException {
        boolean first = true;
        boolean json = false;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (!line.isBlank()) {
                json |= first && BEGINS_JSON.matcher(line.strip()).lookingAt();
                first = false;
                if (json) {
                    refuseUnfinishedJson(line.strip());
                }
                add(line);
            }
            if (!lines.ready() && System.in.available() == 0) {
                flush();
            }
        }
    }

    private static void refuseUnfinishedJson(String line) {
        if (UNFINISHED_JSON_ENDS.indexOf(line.charAt(line.length() - 1)) >= 0) {
            throw new IllegalArgumentException("each line is sent by itself, but this is JSON over several lines:"
                    + " give - to send it all as one, or put each value on a line with jq -c");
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
            sending = batch.size();
            send.accept(List.copyOf(batch));
            sending = 0;
            sent += batch.size();
            batch.clear();
            bytes = 0;
        }
    }
}
