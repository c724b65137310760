package io.sluice.client.cli.queue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.client.MoveInfo;
import io.sluice.client.MoveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.io.IOException;
import java.util.Base64;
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
        description = "Moves messages out of dead-letter queues.",
        subcommands = {MoveCommands.Start.class, MoveCommands.Listing.class, MoveCommands.Cancel.class})
public final class MoveCommands implements Runnable {
    private static final int MOVES_KEPT = 10;
    private static final long POLL_MILLIS = 200;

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

    /** Waits until a redrive or an undo has ended. Its handle is JSON in base64, and names its queue. */
    static MoveInfo awaitEnd(SluiceClient client, String handle) throws InterruptedException {
        String source;
        try {
            source = new ObjectMapper()
                    .readTree(Base64.getDecoder().decode(handle))
                    .path("sourceArn")
                    .asText();
        } catch (IOException e) {
            throw new IllegalArgumentException("this is not the handle of a move: " + handle, e);
        }
        while (true) {
            MoveInfo move = client.queues().listMoves(source, MOVES_KEPT).stream()
                    .filter(listed -> listed.redriveHandle().equals(handle))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(source + " no longer lists the move " + handle));
            if (!List.of("RUNNING", "CANCELLING").contains(move.status())) {
                return move;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** The queue that messages are moved out of. */
    static final class Source {
        @Parameters(index = "0", paramLabel = "QUEUE", description = "Name, URL or ARN of the dead-letter queue.")
        private String queue;

        String arn(SluiceClient client) {
            return MoveCommands.arn(client, queue);
        }
    }

    private static Map<String, Object> shown(MoveInfo move) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("status", move.status());
        shown.put("moved", move.moved());
        shown.put("to_move", move.toMove());
        shown.put("source_arn", move.sourceArn());
        shown.put("destination_arn", move.destinationArn());
        shown.put("messages_per_second", move.messagesPerSecond());
        shown.put("started", move.started().toString());
        shown.put("creator", move.creator());
        shown.put("failure_reason", move.failureReason());
        shown.put("task_handle", move.taskHandle());
        if (!move.redriveHandle().isEmpty()) {
            shown.put("redrive_handle", move.redriveHandle());
            shown.put("scanned", move.scanned());
            shown.put("left_behind", move.leftBehind());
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
            description = "Lists the most recent moves out of a queue.")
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
                List<MoveInfo> moves = client.queues().listMoves(source.arn(client), max);
                out.print(
                        () -> Map.of(
                                "moves", moves.stream().map(MoveCommands::shown).toList()),
                        () -> Output.table(
                                List.of(
                                        "STATUS", "MOVED", "TOTAL", "TARGET", "STARTED", "CREATOR", "FAILURE",
                                        "HANDLE"),
                                moves.stream().map(Listing::row).toList()));
            });
        }

        private static List<String> row(MoveInfo move) {
            String to = move.destinationArn();
            return List.of(
                    move.status(),
                    Long.toString(move.moved()),
                    Long.toString(move.toMove()),
                    to.isEmpty() ? "sources" : to.substring(to.lastIndexOf(':') + 1),
                    move.started().toString(),
                    move.creator(),
                    move.failureReason(),
                    move.taskHandle());
        }
    }

    @Command(name = "cancel", mixinStandardHelpOptions = true, description = "Stops a running move.")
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
