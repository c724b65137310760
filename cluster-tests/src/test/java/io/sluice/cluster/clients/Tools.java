package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Other people's tools, as {@code src/test/tools/build.sh} installs them. */
public final class Tools {
    public static final Path EXAMPLES = ForeignClient.root().resolveSibling("deploy/examples");

    private static final Duration TIME_MAX = Duration.ofMinutes(20);

    private Tools() {}

    public static Path path(String name) {
        Path path = ForeignClient.root().resolve("target/tools").resolve(name);
        Prerequisites.require(Files.exists(path), name, ".ci/install with this test's suite, tools or release");
        return path;
    }

    /** Its AWS libraries know no other endpoint, and ask no metadata service. */
    public static ProcessBuilder command(String endpoint, Map<String, String> variables, Object... words) {
        ProcessBuilder command =
                new ProcessBuilder(Stream.of(words).map(String::valueOf).toList());
        command.environment()
                .putAll(Map.of(
                        "AWS_ENDPOINT_URL",
                        endpoint,
                        "AWS_ACCESS_KEY_ID",
                        "test",
                        "AWS_SECRET_ACCESS_KEY",
                        "test",
                        "AWS_REGION",
                        "us-east-1",
                        "AWS_DEFAULT_REGION",
                        "us-east-1",
                        "AWS_EC2_METADATA_DISABLED",
                        "true"));
        command.environment().putAll(variables);
        return command;
    }

    /** It must succeed. */
    public static String output(ProcessBuilder command) {
        Commands.Result result = Commands.attempt(command, TIME_MAX);
        assertThat(result.exitCode())
                .as("%s: %s", command.command(), result.output())
                .isZero();
        return result.output();
    }
}
