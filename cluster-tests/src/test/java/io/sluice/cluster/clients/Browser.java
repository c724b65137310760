package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.AccessCredentials;
import io.sluice.cluster.harness.Prerequisites;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/** Runs a program of {@code src/test/console}, which drives Chromium. */
final class Browser {
    private Browser() {}

    /** Passes on each line that it prints. It must succeed. */
    static void run(String program, String endpoint, AccessCredentials key, Consumer<String> lines) throws IOException {
        Path folder = ForeignClient.root().resolve("src/test/console");
        Prerequisites.require(Files.isDirectory(folder.resolve("node_modules")), "Playwright", ".ci/install");
        Prerequisites.requireProgram("chromium", "apt-get install chromium");
        Process process = Tools.command(
                        endpoint,
                        Map.of("AWS_ACCESS_KEY_ID", key.keyId(), "AWS_SECRET_ACCESS_KEY", key.secret()),
                        "timeout",
                        "15m",
                        "node",
                        folder.resolve(program),
                        endpoint)
                .redirectErrorStream(true)
                .start();
        StringBuilder printed = new StringBuilder();
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(lines.andThen(line -> printed.append(line).append('\n')));
        } finally {
            process.destroy();
        }
        assertThat(printed.toString()).contains("all held");
    }

    /** For a node in development mode. */
    static void run(String program, URI endpoint) throws IOException {
        run(program, endpoint.toString(), new AccessCredentials("any", "any"), System.out::println);
    }
}
