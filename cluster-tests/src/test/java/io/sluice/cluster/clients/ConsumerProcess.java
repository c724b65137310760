package io.sluice.cluster.clients;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.cluster.harness.Commands;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A process that prints what it consumes as lines of JSON. */
record ConsumerProcess(Process process, CompletableFuture<Void> reading) implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    static ConsumerProcess start(ProcessBuilder builder, Consumer<JsonNode> lines) throws IOException {
        Process process = builder.start();
        return new ConsumerProcess(
                process, CompletableFuture.runAsync(() -> read(process, lines), task -> new Thread(task).start()));
    }

    private static void read(Process process, Consumer<JsonNode> lines) {
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                // A kill may cut the last line.
                if (line.endsWith("}")) {
                    lines.accept(JSON.readTree(line));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void signal(String name) {
        Commands.run("kill", "-" + name, Long.toString(process.pid()));
    }

    /** Returns when all that it printed is read. */
    void kill() {
        process.toHandle().destroyForcibly();
        reading.join();
    }

    @Override
    public void close() {
        kill();
    }
}
