package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Runs the commands that a page of the documents shows, as written but for ports and directories. */
public final class PageCommands {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern COMMANDS = Pattern.compile("```sh\\n(.*?)```", Pattern.DOTALL);

    /** Ports of the documented cluster: 4565 for gRPC, 4566 for HTTP, 4567 for peers, 10 more for each node. */
    private static final Pattern PORT = Pattern.compile("\\b45[678][5-7]\\b");

    private static final int FIRST_PORT = 4565;

    private PageCommands() {}

    /** Returns what they print. Each must succeed. {@code second} is for commands that start a further cluster. */
    public static String run(String page, Launcher launcher, Launcher second) throws IOException {
        Prerequisites.requireProgram("aws", "apt-get install -y awscli");
        List<String> blocks = COMMANDS.matcher(Files.readString(ROOT.resolve(page)))
                .results()
                .map(block -> block.group(1))
                .filter(block -> !block.contains("./mvnw"))
                .toList();
        assertThat(blocks).hasSizeGreaterThan(1);
        StringBuilder printed = new StringBuilder();
        for (String block : blocks) {
            Commands.Result result = launcher.bash("cd '" + ROOT + "'; set -e\n" + moved(block, launcher, second));
            assertThat(result.exitCode()).as(block + "\n" + result.output()).isZero();
            printed.append(result.output());
        }
        return printed.toString();
    }

    /** The same text with the ports of this test's cluster. */
    public static String moved(String text, Launcher launcher) {
        return PORT.matcher(text)
                .replaceAll((MatchResult port) ->
                        Integer.toString(Integer.parseInt(port.group()) - FIRST_PORT + launcher.port()));
    }

    /** The same commands for clusters at ports and in directories of this test. */
    private static String moved(String block, Launcher launcher, Launcher second) {
        return moved(block, launcher)
                .replaceAll("(?m)^deploy/sluice up\\b", "deploy/sluice up --port " + launcher.port())
                .replaceAll("/tmp/(locked|sealed)", second.data().toString())
                .replace("--port 5565", "--port " + second.port())
                .replace("rm -r .sluice", "rm -r \"$SLUICE_DATA\"");
    }
}
