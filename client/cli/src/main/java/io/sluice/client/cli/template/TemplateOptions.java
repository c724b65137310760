package io.sluice.client.cli.template;

import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Picocli mixin for what a template leaves to its user. */
public final class TemplateOptions {
    @Option(
            names = "--stack",
            paramLabel = "NAME",
            description = "Owns the resources of a template, and begins their generated names (default: the name of its"
                    + " file, or for template.yaml that of its folder).")
    @Nullable
    String stack;

    @Option(
            names = "--parameter",
            paramLabel = "NAME=VALUE",
            description = "A parameter of a template, or a value that it imports. One with NoEcho may be @FILE.")
    Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--function",
            paramLabel = "NAME=URL",
            description = "Where a function of a template runs. A URL without a path is that of AWS's Lambda emulator.")
    Map<String, String> functions = new LinkedHashMap<>();

    @Option(
            names = "--lambda-endpoint",
            paramLabel = "URL",
            description = "Serves all other functions by their logical ids, as sam local start-lambda does.")
    @Nullable
    String lambdaEndpoint;

    @Option(
            names = "--function-concurrency",
            paramLabel = "N",
            description = "Calls at a time for each event source, unless the template allows fewer (default: 1).")
    int concurrency = 1;

    @Option(names = "--partial", description = "Apply a template without the parts that Sluice refuses.")
    boolean partial;

    /** The values that were given for parameters with NoEcho, and read from their files. */
    private final Map<String, String> secrets = new LinkedHashMap<>();

    /** Notes that a parameter has NoEcho, and returns the value that was given for it. */
    public Optional<String> readSecret(String name) throws IOException {
        String given = parameters.get(name);
        if (given != null) {
            secrets.put(name, BodyText.setting(given));
        }
        return Optional.ofNullable(secrets.get(name));
    }

    Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>(parameters);
        values.putAll(secrets);
        return values;
    }

    public boolean allowsOmissions() {
        return partial;
    }

    public boolean namesStack() {
        return stack != null;
    }

    /** The same for the same parameters, in any order. Its hash is stored, and must not confirm a guessed secret. */
    public String parametersAsText() {
        Map<String, String> open = new TreeMap<>(parameters);
        open.keySet().removeAll(secrets.keySet());
        return open.toString();
    }

    public boolean isAnyGiven() {
        return stack != null
                || partial
                || lambdaEndpoint != null
                || concurrency != 1
                || !parameters.isEmpty()
                || !functions.isEmpty();
    }

    public String stackOf(Path file) {
        if (stack != null) {
            if (!stack.matches("[A-Za-z0-9][\\w-]{0,127}")) {
                throw new CommandFailure(
                        ExitCode.USAGE, "--stack has up to 128 letters, digits, - and _, not " + stack);
            }
            return stack;
        }
        Path whole = file.toAbsolutePath().normalize();
        String name = String.valueOf(whole.getFileName()).replaceFirst("\\..*", "");
        // sam build writes its template below the application's folder.
        int folder = whole.getNameCount() - (whole.endsWith(".aws-sam/build/" + whole.getFileName()) ? 4 : 2);
        if (name.equalsIgnoreCase("template") && folder >= 0) {
            name = whole.getName(folder).toString();
        }
        name = name.replaceAll("[^\\w-]+", "-").replaceFirst("^[-_]+", "");
        return name.isEmpty() ? "stack" : name;
    }
}
