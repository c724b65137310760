package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs every command of the manual for three machines, in one shell. Needs root. */
@Tag("release")
final class ClusterManualTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern COMMANDS = Pattern.compile("```sh\\n(.*?)```", Pattern.DOTALL);

    @Test
    @Timeout(1800)
    void everyShownCommandWorks() throws Exception {
        Path home = Path.of("target", "clusters", "manual").toAbsolutePath();
        Directories.delete(home);
        Commands.run(ROOT.resolve("deploy/package").toString(), "--built", "--output", home.toString());
        String script = COMMANDS.matcher(Files.readString(ROOT.resolve("node/docs/cluster.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        Path log = home.resolve("shell.log");
        try (TestNetwork network = TestNetwork.make(5).orElseThrow()) {
            List<String> command = new ArrayList<>(network.enter(network.client()));
            command.addAll(List.of("bash", "-exo", "pipefail", "-c", script));
            ProcessBuilder shell = new ProcessBuilder(command)
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            Path javaBin = Path.of(System.getProperty("java.home"), "bin");
            shell.environment().clear();
            shell.environment()
                    .putAll(Map.of(
                            "PATH",
                            ROOT.resolve("cluster-tests/src/test/hosts") + ":" + javaBin + ":/usr/sbin:/usr/bin",
                            "HOME",
                            home.toString(),
                            "HOST_FILES",
                            home.resolve("hosts").toString(),
                            "HOST_PREFIX",
                            network.node(1).name().replaceFirst("1$", "")));
            assertThat(shell.start().waitFor()).as("see %s", log).isZero();
        }
        assertThat(log)
                .content()
                .contains("n2 is active", "n1 is removed", "What may be lost")
                .doesNotContain("not ready after");
        Directories.delete(home);
    }
}
