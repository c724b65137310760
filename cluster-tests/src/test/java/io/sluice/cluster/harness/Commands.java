package io.sluice.cluster.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Commands of the operating system, each with a deadline. */
public final class Commands {
    /** The deadline of a command that is given no other. */
    public static final Duration TIME_MAX = Duration.ofMinutes(3);

    private Commands() {}

    /** What a command printed and how it ended. */
    public record Result(int exitCode, String output) {}

    /** Runs a command that must succeed and returns what it printed. */
    public static String run(String... command) {
        return run(TIME_MAX, command);
    }

    /** The same with a deadline of its own. */
    public static String run(Duration timeMax, String... command) {
        Result result = attempt(new ProcessBuilder(command), timeMax);
        if (result.exitCode() != 0) {
            throw new IllegalStateException(List.of(command) + " ended with " + result);
        }
        return result.output();
    }

    /** Runs a command; one that is not installed ends with 127. */
    public static Result attempt(String... command) {
        return attempt(new ProcessBuilder(command));
    }

    /** The same in an environment and a directory of its own. */
    static Result attempt(ProcessBuilder command) {
        return attempt(command, TIME_MAX);
    }

    /** The output goes to a file, because reading a pipe has no deadline. */
    public static Result attempt(ProcessBuilder command, Duration timeMax) {
        try {
            Path output = Files.createTempFile("sluice-command", ".txt");
            try {
                return attempt(command.redirectErrorStream(true).redirectOutput(output.toFile()), timeMax, output);
            } finally {
                Files.delete(output);
            }
        } catch (IOException e) {
            return new Result(127, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException("interrupted in " + command.command(), e));
        }
    }

    private static Result attempt(ProcessBuilder command, Duration timeMax, Path output)
            throws IOException, InterruptedException {
        Process process = command.start();
        try {
            process.getOutputStream().close();
            boolean ended = process.waitFor(timeMax.toMillis(), TimeUnit.MILLISECONDS);
            String printed = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            if (!ended) {
                throw new IllegalStateException(command.command() + " took more than " + timeMax + ": " + printed);
            }
            return new Result(process.exitValue(), printed);
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }
}
