package io.sluice.client.cli.queue;

import io.sluice.client.SluiceClient;
import io.sluice.client.cli.relocation.DescribedQueue;
import io.sluice.client.cli.relocation.RebalanceCommand;
import io.sluice.client.cli.relocation.RelocateCommand;
import io.sluice.client.cli.stream.PipeCommands;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.QueueLimits;
import io.sluice.client.cli.support.ResourceList;
import io.sluice.client.cli.support.TagCommands;
import io.sluice.client.cli.support.UsageErrors;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "queue",
        mixinStandardHelpOptions = true,
        description = "Creates, shows, changes and deletes queues.",
        subcommands = {
            QueueCommands.Create.class,
            QueueCommands.Listing.class,
            QueueCommands.Describe.class,
            QueueCommands.Change.class,
            QueueCommands.Delete.class,
            QueueCommands.Purge.class,
            QueueCommands.Sources.class,
            RelocateCommand.class,
            RebalanceCommand.class,
            DeliveryCommands.Pause.class,
            DeliveryCommands.Resume.class,
            DeliveryCommands.Limit.class,
            DeliveryCommands.Show.class,
            PipeCommands.class,
            TagCommands.Tag.class,
            TagCommands.Untag.class,
            TagCommands.Tags.class,
            PermissionCommands.Permit.class,
            PermissionCommands.Revoke.class
        })
public final class QueueCommands implements TagCommands.Tagged, Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public TagCommands.Calls tagCalls(SluiceClient client) {
        return new TagCommands.Calls(client.queues()::tag, client.queues()::untag, client.queues()::tags);
    }

    @Override
    public String shownName(String nameOrUrl) {
        return Output.name(nameOrUrl);
    }

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    private static Map<String, Object> named(String name, String url) {
        Map<String, Object> queue = new LinkedHashMap<>();
        queue.put("name", name);
        queue.put("url", url);
        return queue;
    }

    private static Map<String, Object> object(List<String> urls) {
        return Map.of(
                "queues", urls.stream().map(url -> named(Output.name(url), url)).toList());
    }

    private static String table(List<String> urls) {
        return Output.table(
                List.of("NAME", "URL"),
                urls.stream().map(url -> List.of(Output.name(url), url)).toList());
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Creates a queue; does nothing if it already exists with these attributes.")
    static final class Create implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(
                paramLabel = "NAME",
                description = "1 to 80 letters, digits, hyphens and underscores; FIFO queue names end in .fifo.")
        private String name;

        @Option(
                names = {"-a", "--attribute"},
                paramLabel = "NAME=VALUE",
                description = "Attribute with its AWS name, such as VisibilityTimeout=60 or Policy=@FILE; repeatable.")
        private Map<String, String> attributes = new TreeMap<>();

        @Option(
                names = "--dedicated",
                description = "Gives it a tablet of its own. For a queue that exists, use 'sluice queue relocate'.")
        private boolean dedicated;

        @Option(names = "--tag", paramLabel = "KEY=VALUE", description = "A tag; repeatable.")
        private Map<String, String> tags = new TreeMap<>();

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                if (name.endsWith(".fifo")) {
                    attributes.putIfAbsent("FifoQueue", "true");
                }
                if (dedicated) {
                    tags.put(TagCommands.DEDICATED, "true");
                }
                String url = client.queues().createQueue(name, QueueLimits.plain(BodyText.settings(attributes)), tags);
                out.print(() -> named(name, url), () -> url);
            });
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists queues, sorted by name.")
    static final class Listing implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private ResourceList list;

        @Option(
                names = "--prefix",
                paramLabel = "TEXT",
                defaultValue = "",
                description = "Only queues whose names start with this prefix.")
        private String prefix;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<String> urls = client.queues().listQueues(prefix);
                List<String> names = urls.stream().map(Output::name).toList();
                out.print(() -> object(urls), () -> list.text(client, "queue", names));
            });
        }
    }

    @Command(
            name = "describe",
            mixinStandardHelpOptions = true,
            description = "Shows the attributes, the counters and the tablet of a queue.")
    static final class Describe implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                DescribedQueue found = DescribedQueue.read(client, queue.nameOrUrl());
                cluster.warnIfUnreadable(client, "queue", queue.name());
                out.print(() -> object(found), () -> text(found));
            });
        }

        private Map<String, Object> object(DescribedQueue found) {
            Map<String, Object> object = Fields.of("name", queue.name(), "attributes", found.attributes());
            found.placement()
                    .ifPresent(on ->
                            object.putAll(Fields.of("tablet_id", on.getTabletId(), "dedicated", on.getDedicated())));
            return object;
        }

        private static String text(DescribedQueue found) {
            return Output.pairs("ATTRIBUTE", found.attributes())
                    + found.placement()
                            .map(on -> "\n\non tablet " + on.getTabletId()
                                    + (on.getDedicated() ? ", dedicated" : ", shared"))
                            .orElse("");
        }
    }

    @Command(
            name = "set",
            mixinStandardHelpOptions = true,
            description = "Changes attributes of a queue; the others keep their values.")
    static final class Change implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "NAME=VALUE",
                description = "Attributes such as VisibilityTimeout=60, MaximumBytes=10G or Policy=@FILE.")
        private Map<String, String> attributes = new TreeMap<>();

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                Map<String, String> read = QueueLimits.plain(BodyText.settings(attributes));
                client.queues().setAttributes(queue.nameOrUrl(), read);
                out.print(() -> Fields.of("name", queue.name(), "set", read), () -> "set");
            });
        }
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = "Deletes a queue and all its messages; its name cannot be reused for 60 seconds.")
    static final class Delete implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.queues().deleteQueue(queue.nameOrUrl());
                out.print(() -> Map.of("deleted", queue.name()), () -> "deleted");
            });
        }
    }

    @Command(
            name = "purge",
            mixinStandardHelpOptions = true,
            description = "Deletes all messages of a queue; allowed once every 60 seconds.")
    static final class Purge implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.queues().purge(queue.nameOrUrl());
                out.print(() -> Map.of("purged", queue.name()), () -> "purged");
            });
        }
    }

    @Command(
            name = "sources",
            mixinStandardHelpOptions = true,
            description = "Lists the queues that use this queue as their dead-letter queue.")
    static final class Sources implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<String> urls = client.queues().deadLetterSources(queue.nameOrUrl());
                out.print(() -> object(urls), () -> table(urls));
            });
        }
    }
}
