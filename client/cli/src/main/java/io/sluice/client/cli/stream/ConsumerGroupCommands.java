package io.sluice.client.cli.stream;

import io.sluice.client.ConsumerGroupClient;
import io.sluice.client.ConsumerGroupInfo;
import io.sluice.client.StartPosition;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice stream group}. */
@Command(
        name = "group",
        mixinStandardHelpOptions = true,
        description = "Shows, resets and deletes consumer groups.",
        subcommands = {
            ConsumerGroupCommands.ListAll.class,
            ConsumerGroupCommands.Describe.class,
            ConsumerGroupCommands.Lag.class,
            ConsumerGroupCommands.Reset.class,
            ConsumerGroupCommands.Delete.class
        })
final class ConsumerGroupCommands implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    private static Map<String, Object> fields(ConsumerGroupInfo.Shard shard) {
        Map<String, Object> fields = Fields.of("shard", shard.id(), "state", shard.state(), "owner", shard.owner());
        fields.putAll(Fields.of(
                "lag_records", shard.lagRecords(), "lag_ms", shard.lag().toMillis()));
        fields.putAll(Fields.of("fencing_number", shard.fencingNumber(), "checkpoint", shard.checkpoint()));
        return fields;
    }

    private static Map<String, Object> fields(ConsumerGroupClient.Reset reset) {
        Map<String, Object> fields = Fields.of(
                "shard", reset.shardId(), "repeated", reset.repeatedRecords(), "skipped", reset.skippedRecords());
        fields.put("repeated_at_most", reset.repeatedRecordsMax());
        return fields;
    }

    /** The parameters that name a group. */
    static final class Named {
        @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
        String stream;

        @Parameters(index = "1", paramLabel = "GROUP", description = "Name of the group.")
        String group;
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the groups of a stream.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
        private String stream;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<String> groups = client.consumerGroups().list(stream);
                out.print(() -> Map.of("groups", groups), () -> String.join("\n", groups));
            });
        }
    }

    @Command(
            name = "describe",
            mixinStandardHelpOptions = true,
            description = "Shows members, and the owner, checkpoint and lag of each shard.")
    static final class Describe implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Named named;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                ConsumerGroupInfo info = client.consumerGroups().describe(named.stream, named.group);
                List<Map<String, Object>> shards = info.shards().stream()
                        .map(ConsumerGroupCommands::fields)
                        .toList();
                client.consumerGroups()
                        .readFailures(named.stream, named.group)
                        .forEach(reason -> cluster.err().println("warning: " + reason));
                out.print(
                        () -> Fields.of("members", info.members(), "shards", shards),
                        () -> "members: " + (info.members().isEmpty() ? "none" : String.join(" ", info.members()))
                                + "\n" + Output.rows(shards));
            });
        }
    }

    @Command(
            name = "lag",
            mixinStandardHelpOptions = true,
            description = "Shows how many records a group has not processed, and the age of the oldest.")
    static final class Lag implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Named named;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                ConsumerGroupInfo info = client.consumerGroups().describe(named.stream, named.group);
                Map<String, Object> lag = Fields.of(
                        "lag_records", info.lagRecords(), "lag_ms", info.lag().toMillis());
                out.print(() -> lag, () -> Output.rows(List.of(lag)));
            });
        }
    }

    @Command(
            name = "reset",
            mixinStandardHelpOptions = true,
            description = "Moves the checkpoints of a group. Its members go on from there. Counts the records that"
                    + " are repeated: at most, also those that a running member may have read beyond its checkpoint.")
    static final class Reset implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Named named;

        @Option(
                names = "--to",
                required = true,
                paramLabel = "POSITION",
                description = ReadCommand.POSITIONS + "; with --shard also at:SEQUENCE or after:SEQUENCE.")
        private String to;

        @Option(names = "--shard", paramLabel = "ID", description = "Reset only this shard.")
        private String shard = "";

        @Option(names = "--dry-run", description = "Only show how many records would be repeated or skipped.")
        private boolean dryRun;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                StartPosition position = ReadCommand.position(to, shard);
                ConsumerGroupClient groups = client.consumerGroups();
                var resets = dryRun
                        ? groups.previewReset(named.stream, named.group, shard, position)
                        : groups.reset(named.stream, named.group, shard, position);
                List<Map<String, Object>> shards =
                        resets.stream().map(ConsumerGroupCommands::fields).toList();
                out.print(
                        () -> Fields.of("dry_run", dryRun, "shards", shards),
                        () -> Output.rows(shards) + (dryRun ? "\ndry run: nothing changed" : ""));
            });
        }
    }

    @Command(name = "delete", mixinStandardHelpOptions = true, description = "Deletes a group that has no members.")
    static final class Delete implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Named named;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.consumerGroups().delete(named.stream, named.group);
                out.print(() -> Map.of("deleted", named.group), () -> "deleted");
            });
        }
    }
}
