package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Commands.Result;
import io.sluice.cluster.harness.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every command that the README and the guide show works as written, but for ports and directories. */
@Tag("cluster")
final class GuideTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern COMMANDS = Pattern.compile("```sh\\n(.*?)```", Pattern.DOTALL);

    /** Ports of the documented cluster: 4565 for gRPC, 4566 for HTTP, 10 more for each further node. */
    private static final Pattern PORT = Pattern.compile("\\b45[678][56]\\b");

    private static final int FIRST_PORT = 4565;

    @Test
    @Timeout(600)
    void everyCommandOfTheReadmeWorks() throws IOException {
        runCommandsOf("README.md");
    }

    @Test
    @Tag("slow")
    @Timeout(1_200)
    void everyCommandOfTheGuideWorks() throws IOException {
        runCommandsOf("node/docs/guide.md");
    }

    private static void runCommandsOf(String page) throws IOException {
        Launcher launcher = Launcher.forNodes(3, "GuideTest", Map.of());
        Launcher second = Launcher.forNodes(3, "GuideTest-second", Map.of());
        List<String> blocks = COMMANDS.matcher(Files.readString(ROOT.resolve(page)))
                .results()
                .map(block -> block.group(1))
                .filter(block -> !block.contains("./mvnw"))
                .toList();

        assertThat(blocks).hasSizeGreaterThan(1);
        try {
            for (String block : blocks) {
                Result result = launcher.bash("cd '" + ROOT + "'; set -e\n" + moved(block, launcher, second));
                assertThat(result.exitCode()).as(block + "\n" + result.output()).isZero();
            }
        } finally {
            launcher.run("down");
            second.run("down");
            launcher.deleteData();
            second.deleteData();
        }
    }

    /** The same commands for clusters at ports and in directories of this test. */
    private static String moved(String block, Launcher launcher, Launcher second) {
        String ports = PORT.matcher(block)
                .replaceAll((MatchResult port) ->
                        Integer.toString(Integer.parseInt(port.group()) - FIRST_PORT + launcher.port()));
        return ports.replaceAll("(?m)^deploy/sluice up\\b", "deploy/sluice up --port " + launcher.port())
                .replaceAll("/tmp/(locked|sealed)", second.data().toString())
                .replace("--port 5565", "--port " + second.port())
                .replace("rm -r .sluice", "rm -r \"$SLUICE_DATA\"");
    }
}
