package io.sluice.client.cli.stream;

import io.sluice.client.ConsumerGroupClient;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice stream pipe}. */
@Command(
        name = "pipe",
        mixinStandardHelpOptions = true,
        description = "Manages pipes, which send the records of a stream to a queue.",
        subcommands = {PipeCommands.Create.class, PipeCommands.ListAll.class, PipeCommands.Delete.class})
final class PipeCommands implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Creates a pipe. Its progress is the consumer group pipe:PIPE.")
    static final class Create implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
        private String stream;

        @Parameters(index = "1", paramLabel = "PIPE", description = "Name of the pipe.")
        private String pipe;

        @Parameters(index = "2", paramLabel = "QUEUE", description = "Name of the queue.")
        private String queue;

        @Option(
                names = "--filter",
                paramLabel = "POLICY",
                description = "Pipe only JSON records that match this filter policy of SNS: JSON or @FILE.")
        private String filter = "";

        @Option(names = "--from", paramLabel = "POSITION", description = ReadCommand.POSITIONS + " (default: oldest).")
        private String from = "oldest";

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                client.consumerGroups()
                        .createPipe(
                                stream,
                                new ConsumerGroupClient.Pipe(pipe, queue, BodyText.setting(filter)),
                                ReadCommand.position(from, ""));
                out.print(() -> Fields.of("name", pipe, "queue", queue), () -> "created");
            });
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the pipes of a stream.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
        private String stream;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<Map<String, Object>> pipes = client.consumerGroups().pipes(stream).stream()
                        .map(pipe ->
                                Fields.of("name", pipe.name(), "queue", pipe.queue(), "filter", pipe.filterPolicy()))
                        .toList();
                out.print(() -> Map.of("pipes", pipes), () -> Output.rows(pipes));
            });
        }
    }

    @Command(name = "delete", mixinStandardHelpOptions = true, description = "Deletes a pipe.")
    static final class Delete implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
        private String stream;

        @Parameters(index = "1", paramLabel = "PIPE", description = "Name of the pipe.")
        private String pipe;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.consumerGroups().deletePipe(stream, pipe);
                out.print(() -> Map.of("deleted", pipe), () -> "deleted");
            });
        }
    }
}
