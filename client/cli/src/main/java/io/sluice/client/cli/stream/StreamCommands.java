package io.sluice.client.cli.stream;

import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StreamInfo;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.ResourceList;
import io.sluice.client.cli.support.TagCommands;
import io.sluice.client.cli.support.UsageErrors;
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

/** {@code sluice stream}. */
@Command(
        name = "stream",
        mixinStandardHelpOptions = true,
        description = "Manages streams, and puts and reads records.",
        subcommands = {
            StreamCommands.Create.class,
            PutCommand.class,
            ReadCommand.class,
            ReadCommand.Tail.class,
            StreamConsumeCommand.class,
            ConsumerGroupCommands.class,
            PipeCommands.class,
            StreamCommands.Describe.class,
            StreamSetCommand.class,
            ShardCommands.ListAll.class,
            ShardCommands.Split.class,
            ShardCommands.Merge.class,
            ShardCommands.Reshard.class,
            ShardCommands.Spread.class,
            DoctorCommand.class,
            StreamCommands.Delete.class,
            StreamCommands.ListAll.class,
            TagCommands.Tag.class,
            TagCommands.Untag.class,
            TagCommands.Tags.class
        })
public final class StreamCommands implements TagCommands.Tagged, Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public TagCommands.Calls tagCalls(SluiceClient client) {
        return new TagCommands.Calls(client.streams()::tag, client.streams()::untag, client.streams()::tags);
    }

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    @Command(name = "create", mixinStandardHelpOptions = true, description = "Creates a stream.")
    static final class Create implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(
                index = "0",
                paramLabel = "NAME",
                description = "1 to 128 letters, digits, hyphens, underscores and dots.")
        private String name;

        @Option(names = "--shards", defaultValue = "1", description = "Number of shards, 1 to 1000 (default: 1).")
        private int shards;

        @Option(names = "--dedicated", paramLabel = "TABLETS", description = "Gives it so many tablets of its own.")
        private int dedicated;

        @Option(names = "--tag", paramLabel = "KEY=VALUE", description = "A tag; repeatable.")
        private Map<String, String> tags = new TreeMap<>();

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                if (dedicated != 0) {
                    tags.put(TagCommands.DEDICATED, Integer.toString(dedicated));
                }
                client.streams().createStream(name, shards, tags);
                out.print(() -> Fields.of("name", name, "shards", shards), () -> "created");
            });
        }
    }

    @Command(
            name = "describe",
            mixinStandardHelpOptions = true,
            description = "Shows the settings and the size of a stream.")
    static final class Describe implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
        private String stream;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                StreamInfo info = client.streams().describe(stream);
                Map<String, Object> fields = Fields.of("name", info.name(), "arn", info.arn(), "status", info.status());
                fields.put("shards", info.shards());
                fields.put(
                        "retention_hours",
                        info.retention().equals(StreamInfo.UNLIMITED)
                                ? "unlimited"
                                : info.retention().toHours());
                fields.put("on_demand", info.onDemand());
                fields.put("record_kib_max", info.recordKibMax());
                fields.put("local_retention_seconds", info.localRetention().toSeconds());
                fields.put("rate_limits", info.rateLimits());
                fields.put("permanent_iterators", info.permanentIterators());
                fields.put("created", info.created().toString());
                cluster.warnIfUnreadable(client, "stream", stream);
                try {
                    client.streams().storedBytes(stream).ifPresent(bytes -> fields.put("stored_bytes", bytes));
                } catch (SluiceException e) {
                    throw new CommandFailure(ExitCode.ERROR, "the size is unknown: " + e.getMessage());
                } finally {
                    // The size needs the tablets of all shards; the settings do not.
                    out.print(() -> fields, () -> Output.pairs("SETTING", fields));
                }
            });
        }
    }

    @Command(name = "delete", mixinStandardHelpOptions = true, description = "Deletes a stream and its records.")
    static final class Delete implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
        private String stream;

        @Option(
                names = "--force",
                description =
                        "Also if it has registered consumers, or records that a delivery stream cannot write now.")
        private boolean force;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.streams().deleteStream(stream, force);
                out.print(() -> Map.of("deleted", stream), () -> "deleted");
            });
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists all streams.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private ResourceList list;

        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<String> all = client.streams().listStreams();
                out.print(() -> Map.of("streams", all), () -> list.text(client, "stream", all));
            });
        }
    }
}
