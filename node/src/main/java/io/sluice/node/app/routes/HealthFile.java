package io.sluice.node.app.routes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * Tells {@code sluice-node --health} what {@code /healthz} and {@code /readyz} would. A check inside a container then
 * needs to know no port and no certificate. The file has one line: the time in epoch seconds, and {@code ready} or the
 * reasons against it. A node that is not live stops writing it.
 *
 * @param faults why the process must be restarted
 * @param obstacles why the node is not ready
 */
public record HealthFile(Path file, Supplier<List<String>> faults, Supplier<List<String>> obstacles) {
    public static final long WRITE_MILLIS = 2_000;

    /** Replaces the file at once, but does not sync it. */
    public void write() {
        if (!faults.get().isEmpty()) {
            return;
        }
        List<String> reasons = obstacles.get();
        String state = reasons.isEmpty() ? "ready" : "not ready: " + String.join("; ", reasons);
        Path next = Path.of(file + "." + ProcessHandle.current().pid());
        try {
            Files.writeString(next, Instant.now().getEpochSecond() + " " + state + "\n");
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write healthFile " + file, e);
        }
    }
}
