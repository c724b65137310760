package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.cli.help.Examples;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class HelpTest {
    /** A word of a shell, with or without quotes. */
    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|(\\S+)");

    @Test
    void eachVerbHasAnExampleThatItAccepts() {
        List<CommandSpec> verbs =
                verbs(Main.commandLine(Map.of()).getCommandSpec()).toList();

        assertThat(verbs)
                .hasSizeGreaterThan(100)
                .allSatisfy(verb -> assertThat(Examples.of(verb))
                        .as(verb.qualifiedName())
                        .isNotEmpty()
                        .allSatisfy(example -> assertThat(verbCalledBy(example)).isEqualTo(verb.qualifiedName())));
    }

    @Test
    void theVerbsAreListedInSections() {
        assertThat(help("help"))
                .containsSubsequence("Run Sluice on this machine:", "  dev ", "Use a queue:", "  send ", "--endpoints")
                .doesNotContain("%n");
    }

    @Test
    void aVerbShowsItsOwnOptionsInTheirOrderAndThenAnExample() {
        assertThat(help("firehose", "create", "--help"))
                .startsWith("Usage: sluice firehose create NAME [OPTIONS]")
                .containsSubsequence("--size-mib", "--interval", "Example:", "sluice firehose create archive")
                .doesNotContain("--tls-ca");
    }

    @Test
    void theSettingsOfAStreamAreListed() {
        assertThat(help("stream", "set", "--help")).contains("Settings:", "local-retention: ");
    }

    private static Stream<CommandSpec> verbs(CommandSpec command) {
        return command.subcommands().isEmpty()
                ? Stream.of(command)
                : command.subcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .filter(below -> !below.usageMessage().hidden())
                        .flatMap(HelpTest::verbs);
    }

    private static String verbCalledBy(String example) {
        String call = example.replaceFirst(".*?sluice ", "").replaceFirst(" [<>] .*|\\)$", "");
        String[] words = WORD.matcher(call)
                .results()
                .map(word -> word.group(1) != null
                        ? word.group(1)
                        : word.group().substring(1, word.group().length() - 1))
                .toArray(String[]::new);
        List<CommandLine> path = Main.commandLine(Map.of(), words)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(words)
                .asCommandLineList();
        return path.get(path.size() - 1).getCommandSpec().qualifiedName();
    }

    private static String help(String... words) {
        StringWriter out = new StringWriter();
        assertThat(Main.run(Map.of(), new PrintWriter(out), new PrintWriter(out), words))
                .isZero();
        return out.toString();
    }
}
