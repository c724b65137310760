package io.sluice.client.cli.support;

import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;

/** Names the queue, topic or stream that a call did not find. AWS's errors, which the nodes give, mostly do not. */
final class MissingResource {
    private static final Duration LOOK_UP_TIMEOUT = Duration.ofSeconds(2);

    /** The labels of arguments that may name a resource of any kind. */
    private static final Set<String> ANY_KIND = Set.of("NAME", "SOURCE", "ENDPOINT");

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
                .filter(argument -> argument.paramLabel().equalsIgnoreCase(kind)
                        || (argument.isPositional()
                                && !command.getCommandName().equals("create")
                                && ANY_KIND.contains(argument.paramLabel()))
                        || argument.paramLabel().equals("SOURCE"))
                .flatMap(argument -> argument.originalStringValues().stream())
                .distinct()
                .toList();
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
