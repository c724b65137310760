package io.sluice.client.cli.support;

import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

/** Names the queue, topic or stream that a call did not find. AWS's errors, which the nodes give, mostly do not. */
final class MissingResource {
    private static final Duration LOOK_UP_TIMEOUT = Duration.ofSeconds(2);

    private MissingResource() {}

    /** Returns an error with the name that was typed and the nearest ones; empty if that name is not certain. */
    static Optional<String> explain(SluiceException.Rejected rejected, CommandLine command) {
        return kind(rejected).flatMap(kind -> {
            List<String> typed = typedNames(command, kind);
            if (typed.isEmpty()) {
                return Optional.empty();
            }
            List<String> existing = existingNames(command, kind);
            List<String> missing = typed.stream()
                    .filter(name -> !existing.contains(shortName(name)))
                    .toList();
            return missing.size() == 1
                    ? Optional.of(kind + " " + missing.get(0) + " does not exist"
                            + NearNames.suggestion(shortName(missing.get(0)), existing)
                            + "\n  to list all " + kind + "s: sluice " + kind + " list")
                    : Optional.empty();
        });
    }

    private static Optional<String> kind(SluiceException.Rejected rejected) {
        String text = String.valueOf(rejected.getMessage());
        if (rejected.code().equals("QueueDoesNotExist") || text.matches("Queue \\S+ not found\\.")) {
            return Optional.of("queue");
        }
        if (text.equals("Topic does not exist")) {
            return Optional.of("topic");
        }
        return text.matches("Stream \\S+ under account \\d+ not found\\.") ? Optional.of("stream") : Optional.empty();
    }

    private static List<String> typedNames(CommandLine command, String kind) {
        return command.getParseResult().matchedArgs().stream()
                .filter(argument -> mayName(kind, argument, command))
                .flatMap(argument -> argument.originalStringValues().stream())
                .distinct()
                .toList();
    }

    private static boolean mayName(String kind, ArgSpec argument, CommandLine command) {
        return switch (argument.paramLabel()) {
            case "NAME", "SOURCE" ->
                argument.isPositional()
                        && command.getCommandSpec().qualifiedName().startsWith("sluice " + kind);
            case "ENDPOINT" -> !kind.equals("topic");
            default -> argument.paramLabel().equalsIgnoreCase(kind);
        };
    }

    private static List<String> existingNames(CommandLine command, String kind) {
        try (SluiceClient client = GlobalOptions.of(command.getCommandSpec()).open(LOOK_UP_TIMEOUT)) {
            return client.overview().names(kind);
        } catch (SluiceException unavailable) {
            return List.of(); // the error is complete without a suggestion
        }
    }

    private static String shortName(String nameOrUrlOrArn) {
        return nameOrUrlOrArn.replaceFirst(".*[:/]", "");
    }
}
