package io.sluice.client.cli.firehose;

import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.setting.SettingOptions;
import io.sluice.client.cli.stream.ReadCommand;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.InputBatches;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice firehose}. */
@Command(
        name = "firehose",
        mixinStandardHelpOptions = true,
        description = "Manages delivery streams, which write records to files or post them in batches.",
        subcommands = {
            FirehoseCommands.Create.class,
            FirehoseCommands.ListAll.class,
            FirehoseCommands.Show.class,
            FirehoseCommands.Update.class,
            FirehoseCommands.Put.class,
            FirehoseCommands.Pause.class,
            FirehoseCommands.Resume.class,
            FirehoseCommands.Delete.class,
            FirehoseCommands.Schema.class
        })
public final class FirehoseCommands implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    private static Map<String, Object> summary(DeliveryStreamDescription found) {
        Map<String, Object> fields =
                Fields.of("name", found.getDeliveryStreamName(), "stream", DestinationSettings.streamOf(found));
        fields.put("paused", found.getPaused());
        fields.put("creator", found.getCreator());
        fields.put("last_error", found.getLastError());
        return fields;
    }

    abstract static class Named implements Callable<Integer> {
        @Mixin
        Cluster cluster;

        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the delivery stream.")
        String name;

        Integer setPaused(boolean paused) {
            return cluster.run((client, out) -> {
                client.firehose().setPaused(name, paused);
                out.print(() -> Fields.of("name", name, "paused", paused), () -> paused ? "paused" : "resumed");
            });
        }
    }

    @Command(name = "create", mixinStandardHelpOptions = true, description = "Creates a delivery stream.")
    static final class Create extends Named {
        @Spec
        private CommandSpec spec;

        @Option(
                names = "--stream",
                paramLabel = "STREAM",
                description = "Its source (default: direct puts and topics).")
        private String stream = "";

        @Option(names = "--from", paramLabel = "POSITION", description = ReadCommand.POSITIONS + " (default: oldest).")
        private String from = "oldest";

        @Mixin
        private final SettingOptions<DestinationSettings> options = new SettingOptions<>(DestinationSettings.OPTIONS);

        @Override
        public Integer call() throws IOException {
            if (!options.has("bucket")) {
                throw new ParameterException(spec.commandLine(), "missing --bucket");
            }
            DestinationSettings settings = changed(DestinationSettings.defaults(name, options.has("url")), options);
            return cluster.run((client, out) -> {
                var request = settings.creation(
                                name,
                                stream.isEmpty()
                                        ? ""
                                        : client.definitions()
                                                .checkStream(stream, 1, Map.of())
                                                .getIdentifier())
                        .build();
                var created = stream.isEmpty() && from.equals("oldest")
                        ? client.firehose().create(request)
                        : client.firehose().create(request, ReadCommand.position(from, ""));
                out.print(() -> Fields.of("name", name, "arn", created.getDeliveryStreamArn()), () -> "created");
            });
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists them, with their last errors.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<Map<String, Object>> all = client.firehose().list().stream()
                        .map(name -> summary(client.firehose().describe(name)))
                        .toList();
                out.print(() -> Map.of("delivery_streams", all), () -> Output.rows(all));
            });
        }
    }

    @Command(name = "show", mixinStandardHelpOptions = true, description = "Shows the settings of one.")
    static final class Show extends Named {
        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                DeliveryStreamDescription found = client.firehose().describe(name);
                Map<String, Object> fields = summary(found);
                fields.putAll(new DestinationSettings(found.getDestinations(0)).values());
                out.print(
                        () -> fields,
                        () -> Output.rows(fields.entrySet().stream()
                                .map(one -> Fields.of("setting", one.getKey(), "value", one.getValue()))
                                .toList()));
            });
        }
    }

    @Command(
            name = "set",
            mixinStandardHelpOptions = true,
            description = "Changes the given settings, from the next batch on.")
    static final class Update extends Named {
        @Mixin
        private final SettingOptions<DestinationSettings> options = new SettingOptions<>(DestinationSettings.OPTIONS);

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                DeliveryStreamDescription found = client.firehose().describe(name);
                DestinationSettings settings = changed(new DestinationSettings(found.getDestinations(0)), options);
                client.firehose().replace(found, settings.build());
                out.print(() -> Map.of("changed", name), () -> "changed");
            });
        }
    }

    @Command(
            name = "put",
            mixinStandardHelpOptions = true,
            description = "Puts each DATA as a record, or else each line of stdin that is not empty.")
    static final class Put extends Named {
        private static final int BATCH_MAX = 500;
        private static final int BATCH_BYTES_MAX = 1 << 20;

        @Parameters(
                index = "1..*",
                arity = "0..*",
                paramLabel = "DATA",
                description = "Text in UTF-8. " + BodyText.HELP)
        private List<String> texts = new ArrayList<>();

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                long count = new InputBatches(BATCH_MAX, BATCH_BYTES_MAX, batch -> put(client, batch))
                        .sendAll(texts, cluster.err());
                out.print(() -> Map.of("put", count), () -> count + " put");
            });
        }

        private void put(SluiceClient client, List<String> batch) {
            client.firehose()
                    .putAll(
                            name,
                            batch.stream()
                                    .map(text -> text.getBytes(StandardCharsets.UTF_8))
                                    .toList());
        }
    }

    @Command(name = "pause", mixinStandardHelpOptions = true, description = "Pauses its deliveries; puts go on.")
    static final class Pause extends Named {
        @Override
        public Integer call() {
            return setPaused(true);
        }
    }

    @Command(name = "resume", mixinStandardHelpOptions = true, description = "Resumes its deliveries.")
    static final class Resume extends Named {
        @Override
        public Integer call() {
            return setPaused(false);
        }
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = "Delivers the records that wait, and then deletes one. Its files stay.")
    static final class Delete extends Named {
        @Option(names = "--force", description = "Give up the records that cannot be delivered now.")
        private boolean force;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.firehose().delete(name, force);
                out.print(() -> Map.of("deleted", name), () -> "deleted");
            });
        }
    }

    @Command(
            name = "schema",
            mixinStandardHelpOptions = true,
            description = "Shows or stores the schemas for Parquet, which stand for tables of Glue.")
    static final class Schema implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "DATABASE.TABLE",
                description = "Its name (default: all).")
        private String name = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "COLUMNS",
                description = "Such as 'id bigint, page string', or @FILE. An empty text deletes it.")
        private @Nullable String columns;

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                if (columns != null) {
                    client.firehose().putSchema(name, BodyText.setting(columns), false);
                }
                List<Map<String, Object>> all = client.firehose().schemas().entrySet().stream()
                        .filter(one -> name.isEmpty() || one.getKey().equals(name))
                        .map(one -> Fields.of("name", one.getKey(), "columns", one.getValue()))
                        .toList();
                out.print(() -> Map.of("schemas", all), () -> Output.rows(all));
            });
        }
    }

    private static DestinationSettings changed(
            DestinationSettings settings, SettingOptions<DestinationSettings> options) throws IOException {
        if (options.has("schema") && options.has("columns")) {
            throw new IllegalArgumentException("give --schema or --columns, not both");
        }
        return options.appliedTo(settings);
    }
}
