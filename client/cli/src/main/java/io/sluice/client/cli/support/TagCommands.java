package io.sluice.client.cli.support;

import io.sluice.client.SluiceClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands that add, remove and list the tags of a queue, a topic or a stream. */
public final class TagCommands {
    /** The tag that gives a new queue, topic or stream a number of tablets of its own. */
    public static final String DEDICATED = "sluice:dedicated";

    private TagCommands() {}

    /** A command that has these as subcommands. */
    public interface Tagged {
        Calls tagCalls(SluiceClient client);

        /** The name in the output for what was typed. */
        default String shownName(String typed) {
            return typed;
        }
    }

    public record Calls(
            BiConsumer<String, Map<String, String>> tag,
            BiConsumer<String, List<String>> untag,
            Function<String, Map<String, String>> tags) {}

    @Command(
            name = "tag",
            mixinStandardHelpOptions = true,
            description = "Adds tags; existing tags get the new values.")
    public static final class Tag implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @ParentCommand
        private Tagged kind;

        @Parameters(index = "0", paramLabel = "NAME", description = "The ${PARENT-COMMAND-NAME}.")
        private String name;

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "KEY=VALUE",
                description = "Keys of 1 to 128 characters, values of at most 256; at most 50 tags.")
        private Map<String, String> tags = new TreeMap<>();

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                kind.tagCalls(client).tag().accept(name, tags);
                out.print(() -> Fields.of("name", kind.shownName(name), "tagged", tags), () -> "tagged");
            });
        }
    }

    @Command(name = "untag", mixinStandardHelpOptions = true, description = "Removes tags.")
    public static final class Untag implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @ParentCommand
        private Tagged kind;

        @Parameters(index = "0", paramLabel = "NAME", description = "The ${PARENT-COMMAND-NAME}.")
        private String name;

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY", description = "Keys of the tags.")
        private List<String> keys = new ArrayList<>();

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                kind.tagCalls(client).untag().accept(name, keys);
                out.print(() -> Fields.of("name", kind.shownName(name), "untagged", keys), () -> "untagged");
            });
        }
    }

    @Command(name = "tags", mixinStandardHelpOptions = true, description = "Shows the tags.")
    public static final class Tags implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @ParentCommand
        private Tagged kind;

        @Parameters(index = "0", paramLabel = "NAME", description = "The ${PARENT-COMMAND-NAME}.")
        private String name;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                Map<String, String> tags =
                        new TreeMap<>(kind.tagCalls(client).tags().apply(name));
                out.print(() -> Fields.of("name", kind.shownName(name), "tags", tags), () -> Output.pairs("KEY", tags));
            });
        }
    }
}
