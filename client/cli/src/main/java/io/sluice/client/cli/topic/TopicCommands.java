package io.sluice.client.cli.topic;

import io.sluice.client.SluiceClient;
import io.sluice.client.TopicInfo;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.ResourceList;
import io.sluice.client.cli.support.TagCommands;
import io.sluice.client.cli.support.UsageErrors;
import java.io.IOException;
import java.util.ArrayList;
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
import picocli.CommandLine.Unmatched;

/** {@code sluice topic}. */
@Command(
        name = "topic",
        mixinStandardHelpOptions = true,
        description = "Manages topics and subscriptions, and publishes messages.",
        subcommands = {
            TopicCommands.Create.class,
            PublishCommand.class,
            SubscriptionCommands.Subscribe.class,
            SubscriptionCommands.Unsubscribe.class,
            SubscriptionCommands.ListAll.class,
            SubscriptionCommands.Show.class,
            AttemptCommands.Confirm.class,
            AttemptCommands.Attempts.class,
            AttemptCommands.Captured.class,
            AttemptCommands.Redeliver.class,
            AttemptCommands.Replay.class,
            AttemptCommands.TestFilter.class,
            TopicCommands.Describe.class,
            TopicCommands.Configure.class,
            TopicCommands.Delete.class,
            TopicCommands.ListAll.class,
            TopicCommands.Relocate.class,
            TagCommands.Tag.class,
            TagCommands.Untag.class,
            TagCommands.Tags.class
        })
public final class TopicCommands implements TagCommands.Tagged, Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public TagCommands.Calls tagCalls(SluiceClient client) {
        return new TagCommands.Calls(client.topics()::tag, client.topics()::untag, client.topics()::tags);
    }

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    /** Only tells why there is no such verb. */
    @Command(name = "relocate", hidden = true, mixinStandardHelpOptions = true)
    static final class Relocate implements Runnable {
        @Unmatched
        @SuppressWarnings("unused") // so that picocli accepts any arguments
        private List<String> arguments = new ArrayList<>();

        @Override
        public void run() {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "topics stay where they are; only queues relocate. A new topic gets a tablet of its own with"
                            + " 'sluice topic create --dedicated'");
        }
    }

    @Command(name = "create", mixinStandardHelpOptions = true, description = "Creates a topic and prints its ARN.")
    static final class Create implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(
                index = "0",
                paramLabel = "NAME",
                description = "1 to 256 letters, digits, hyphens and underscores; FIFO topic names end in .fifo.")
        private String name;

        @Option(
                names = {"-a", "--attribute"},
                paramLabel = "NAME=VALUE",
                description = "Attribute with its AWS name, such as ContentBasedDeduplication=true; repeatable.")
        private Map<String, String> attributes = new TreeMap<>();

        @Option(names = "--dedicated", description = "Gives it a tablet of its own.")
        private boolean dedicated;

        @Option(names = "--tag", paramLabel = "KEY=VALUE", description = "A tag; repeatable.")
        private Map<String, String> tags = new TreeMap<>();

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                if (dedicated) {
                    tags.put(TagCommands.DEDICATED, "true");
                }
                String arn = client.topics().createTopic(name, BodyText.settings(attributes), tags);
                out.print(() -> Fields.of("name", name, "arn", arn), () -> arn);
            });
        }
    }

    @Command(
            name = "describe",
            mixinStandardHelpOptions = true,
            description = "Shows the attributes of a topic, its size, and how many messages wait for delivery.")
    static final class Describe implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "TOPIC", description = "Name or ARN of the topic.")
        private String topic;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                TopicInfo info = client.topics().describe(topic);
                Map<String, String> attributes = new TreeMap<>(info.attributes());
                cluster.warnIfUnreadable(client, "topic", topic);
                Map<String, Object> rows = new TreeMap<>(attributes);
                if (info.storedBytes() > 0) {
                    rows.put("StoredBytes", info.storedBytes());
                }
                out.print(
                        () -> Fields.of(
                                "attributes",
                                attributes,
                                "undelivered",
                                info.undelivered(),
                                "stored_bytes",
                                info.storedBytes()),
                        () -> Output.pairs("ATTRIBUTE", rows) + "\n" + info.undelivered() + " undelivered");
            });
        }
    }

    @Command(name = "set", mixinStandardHelpOptions = true, description = "Sets attributes of a topic.")
    static final class Configure implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "TOPIC", description = "Name or ARN of the topic.")
        private String topic;

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "NAME=VALUE",
                description = "Attributes to set in this order; @FILE reads a value, an empty one is the default.")
        private Map<String, String> attributes = new LinkedHashMap<>();

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                BodyText.settings(attributes)
                        .forEach((name, value) -> client.topics().setAttribute(topic, name, value));
                out.print(() -> Fields.of("name", topic, "set", attributes), () -> "set");
            });
        }
    }

    @Command(name = "delete", mixinStandardHelpOptions = true, description = "Deletes a topic and its subscriptions.")
    static final class Delete implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "TOPIC", description = "Name or ARN of the topic.")
        private String topic;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.topics().deleteTopic(topic);
                out.print(() -> Map.of("deleted", topic), () -> "deleted");
            });
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists all topics.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private ResourceList list;

        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<String> all = client.topics().listTopics();
                List<String> names = all.stream()
                        .map(arn -> arn.substring(arn.lastIndexOf(':') + 1))
                        .toList();
                out.print(() -> Map.of("topics", all), () -> list.text(client, "topic", names));
            });
        }
    }
}
