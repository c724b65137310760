package io.sluice.client.cli.help;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/** The examples in the help of the verbs. Each is a line of {@code examples.txt}, and belongs to the verb that it calls. */
public final class Examples {
    private Examples() {}

    /** Returns those of a verb; none for a command that only has subcommands. */
    public static List<String> of(CommandSpec command) {
        if (!command.subcommands().isEmpty()) {
            return List.of();
        }
        Pattern calls = Pattern.compile(Pattern.quote(command.qualifiedName()) + "($|[ )])");
        try {
            return Resources.readLines(Resources.getResource(Examples.class, "examples.txt"), StandardCharsets.UTF_8)
                    .stream()
                    .filter(line -> calls.matcher(line).find())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
