package io.sluice.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Scripts written for a released command line keep working: verbs and flags may be added and never go. After a
 * release {@code -Dgolden.rewrite=true} adds what is new to the list.
 */
final class ReleasedCommandLineTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/command-line.txt");

    @Test
    void everyReleasedVerbAndFlagIsStillThere() throws IOException {
        List<String> present = new ArrayList<>();
        describe(Main.commandLine(Map.of()), "sluice", present);

        if (Boolean.getBoolean("golden.rewrite")) {
            TreeSet<String> all = new TreeSet<>(Files.readAllLines(RELEASED));
            all.addAll(present);
            Files.write(RELEASED, all);
        }

        assertThat(present).contains("sluice queue create --attribute takes a value");
        assertThat(present).containsAll(Files.readAllLines(RELEASED));
    }

    private static void describe(CommandLine command, String path, List<String> lines) {
        lines.add(path);
        for (OptionSpec option : command.getCommandSpec().options()) {
            for (String name : option.names()) {
                lines.add(path + " " + name + (option.arity().max() > 0 ? " takes a value" : ""));
            }
        }
        int operands = command.getCommandSpec().positionalParameters().stream()
                .mapToInt(one -> one.index().max())
                .max()
                .orElse(-1);
        if (operands >= 0) {
            lines.add(path + " operands " + (operands == Integer.MAX_VALUE ? "many" : operands + 1));
        }
        command.getSubcommands().forEach((name, below) -> describe(below, path + " " + name, lines));
    }
}
