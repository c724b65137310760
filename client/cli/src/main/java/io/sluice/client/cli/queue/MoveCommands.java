package io.sluice.client.cli.queue;

import io.sluice.api.v1.ListMessageMoveTasksResultEntry;
import io.sluice.client.MoveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "move",
        mixinStandardHelpOptions = true,
        description =
                "Moves messages out of dead-letter queues, and lists and cancels the moves and deletions of any queue.",
        subcommands = {MoveCommands.Start.class, MoveCommands.Listing.class, MoveCommands.Cancel.class})
public final class MoveCommands implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    /** Returns the ARN of a queue given by ARN, name or URL. */
    private static String arn(SluiceClient client, String queue) {
        return queue.startsWith("arn:")
                ? queue
                : client.queues().attributes(queue, List.of("QueueArn")).getOrDefault("QueueArn", "");
    }

    /** The queue that messages are moved out of. */
    static final class Source {
        @Parameters(index = "0", paramLabel = "QUEUE", description = "Name, URL or ARN of the queue.")
        private String queue;

        String arn(SluiceClient client) {
            return MoveCommands.arn(client, queue);
        }
    }

    private static Map<String, Object> shown(ListMessageMoveTasksResultEntry move) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("status", move.getStatus());
        shown.put("moved", move.getDiscards() ? 0 : move.getApproximateNumberOfMessagesMoved());
        shown.put("deleted", move.getDiscards() ? move.getApproximateNumberOfMessagesMoved() : 0);
        shown.put("discards", move.getDiscards());
        shown.put("to_move", move.getApproximateNumberOfMessagesToMove());
        shown.put("source_arn", move.getSourceArn());
        shown.put("destination_arn", move.getDestinationArn());
        shown.put("messages_per_second", move.getMaxNumberOfMessagesPerSecond());
        shown.put("started", Instant.ofEpochMilli(move.getStartedTimestamp()).toString());
        shown.put("creator", move.getCreator());
        shown.put("failure_reason", move.getFailureReason());
        shown.put("task_handle", move.getTaskHandle());
        if (!move.getRedriveHandle().isEmpty()) {
            shown.put("redrive_handle", move.getRedriveHandle());
            shown.put("expression", move.getExpression());
            shown.put("scanned", move.getScanned());
            shown.put("left_behind", move.getLeftBehind());
        }
        return shown;
    }

    @Command(
            name = "start",
            mixinStandardHelpOptions = true,
            description = "Starts moving the messages that are now in a dead-letter queue; prints the task handle.")
    static final class Start implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Source source;

        @Option(
                names = "--to",
                paramLabel = "QUEUE",
                defaultValue = "",
                description = "Name, URL or ARN of the target queue (default: the source queue of each message).")
        private String to;

        @Option(
                names = "--rate",
                paramLabel = "N",
                defaultValue = "0",
                description = "Messages per second, 1 to 500 (default: as many as the cluster allows).")
        private int rate;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                String destination = to.isEmpty() ? "" : arn(client, to);
                String handle = client.queues().startMove(source.arn(client), new MoveOptions(destination, rate));
                out.print(() -> Map.of("task_handle", handle), () -> handle);
            });
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the most recent moves and deletions of a queue.")
    static final class Listing implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Source source;

        @Option(
                names = "--max",
                defaultValue = "10",
                description = "Maximum number of moves (default: ${DEFAULT-VALUE}).")
        private int max;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<ListMessageMoveTasksResultEntry> moves = MoveTask.list(client.services(), source.arn(client), max);
                out.print(
                        () -> Map.of(
                                "moves", moves.stream().map(MoveCommands::shown).toList()),
                        () -> Output.table(
                                List.of(
                                        "STATUS", "MOVED", "DELETED", "TOTAL", "TARGET", "WHERE", "STARTED", "CREATOR",
                                        "FAILURE", "HANDLE"),
                                moves.stream().map(Listing::row).toList()));
            });
        }

        /** A task that selects its messages does not know their total. One that has moved some can be undone. */
        private static List<String> row(ListMessageMoveTasksResultEntry move) {
            String to = move.getDestinationArn();
            String target = to.isEmpty() ? "sources" : to.substring(to.lastIndexOf(':') + 1);
            String taken = Long.toString(move.getApproximateNumberOfMessagesMoved());
            boolean selects = !move.getRedriveHandle().isEmpty();
            return List.of(
                    move.getStatus(),
                    move.getDiscards() ? "-" : taken,
                    move.getDiscards() ? taken : "-",
                    selects ? "-" : Long.toString(move.getApproximateNumberOfMessagesToMove()),
                    move.getDiscards() ? "-" : target,
                    move.getExpression().replaceAll("\\s+", " "),
                    Instant.ofEpochMilli(move.getStartedTimestamp()).toString(),
                    move.getCreator(),
                    move.getFailureReason() + (move.getLeftBehind() > 0 ? " (" + move.getLeftBehind() + " left)" : ""),
                    selects && !move.getDiscards() ? move.getRedriveHandle() : move.getTaskHandle());
        }
    }

    @Command(name = "cancel", mixinStandardHelpOptions = true, description = "Stops a running move or deletion.")
    static final class Cancel implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "HANDLE", description = "Handle of the task.")
        private String handle;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                long moved = client.queues().cancelMove(handle);
                out.print(() -> Map.of("moved", moved), () -> "cancelled after " + moved + " messages");
            });
        }
    }
}
