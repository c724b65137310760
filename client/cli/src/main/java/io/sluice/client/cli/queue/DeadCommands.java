package io.sluice.client.cli.queue;

import io.sluice.api.v1.ListMessageMoveTasksResultEntry;
import io.sluice.client.BrowseOptions;
import io.sluice.client.BrowsePage;
import io.sluice.client.DeadLetterGroup;
import io.sluice.client.DeadLetterSelection;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.util.ArrayList;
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
        name = "dead",
        mixinStandardHelpOptions = true,
        description = "Shows why messages are in a dead-letter queue, and moves selected ones back.",
        subcommands = {
            DeadCommands.Listing.class,
            DeadCommands.Groups.class,
            DeadCommands.Redrive.class,
            DeadCommands.Undo.class
        })
public final class DeadCommands implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand");
    }

    /** Selects dead letters of a queue. */
    static final class Which {
        @Parameters(index = "0", paramLabel = "QUEUE", description = "Name or URL of the dead-letter queue.")
        private String queue;

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                description = "Only messages with this reason: whole, or with # as 'dead groups' shows it; repeatable.")
        private List<String> reasons = new ArrayList<>();

        @Option(
                names = "--source",
                paramLabel = "QUEUE",
                description = "Only messages from this source queue; repeatable.")
        private List<String> sources = new ArrayList<>();

        @Option(names = "--id", paramLabel = "MESSAGE", description = "Only the message with this ID; repeatable.")
        private List<String> ids = new ArrayList<>();

        @Option(
                names = "--where",
                paramLabel = "EXPRESSION",
                defaultValue = "",
                description = "Only messages that match this CEL expression. " + ChosenMessages.VARIABLES)
        private String expression;

        String queue() {
            return queue;
        }

        DeadLetterSelection selection() {
            return new DeadLetterSelection(reasons, sources, ids, expression);
        }

        String expression() {
            return expression;
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists dead letters; -o json includes their failed receives.")
    static final class Listing implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Which which;

        @Option(
                names = "--max",
                defaultValue = "20",
                description = "Maximum number of messages, 1 to 1000 (default: ${DEFAULT-VALUE}).")
        private int max;

        @Option(
                names = "--cursor",
                paramLabel = "TEXT",
                defaultValue = "",
                description = "Continues from the cursor of a previous list.")
        private String cursor;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                BrowseOptions options = BrowseOptions.upTo(max)
                        .withDeadLetters(which.selection())
                        .withCursor(cursor);
                BrowsePage page = which.expression().isEmpty()
                        ? client.queues().browse(which.queue(), options)
                        : client.queues().search(which.queue(), which.expression(), options);
                Map<String, Object> object = new LinkedHashMap<>();
                object.put(
                        "messages",
                        page.messages().stream().map(BrowsedView::object).toList());
                object.put("cursor", page.cursor());
                object.put("more", page.more());
                out.print(
                        () -> object,
                        () -> Output.table(
                                List.of("MESSAGE", "REASON", "SOURCE", "DEAD SINCE", "RECEIVES", "BODY"),
                                page.messages().stream().map(BrowsedView::death).toList()));
            });
        }
    }

    @Command(
            name = "groups",
            mixinStandardHelpOptions = true,
            description = "Counts dead letters by source queue and reason, with # for the numbers and ids in it.")
    static final class Groups implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Which which;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                show(client.deadLetters().groups(which.queue(), which.selection()), out);
            });
        }
    }

    private static void show(List<DeadLetterGroup> groups, Output output) {
        output.print(
                () -> Map.of("groups", groups.stream().map(DeadCommands::object).toList()),
                () -> Output.table(
                        List.of("COUNT", "REASON", "SOURCE", "FIRST", "LAST"),
                        groups.stream().map(DeadCommands::row).toList()));
    }

    private static Map<String, Object> object(DeadLetterGroup group) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("reason", group.reason());
        object.put("source_queue", group.sourceQueue());
        object.put("count", group.count());
        object.put("first", group.first() == null ? "" : group.first().toString());
        object.put("last", group.last() == null ? "" : group.last().toString());
        object.put("message_ids", group.messageIds());
        return object;
    }

    private static List<String> row(DeadLetterGroup group) {
        return List.of(
                Long.toString(group.count()),
                group.reason(),
                group.sourceQueue(),
                group.first() == null ? "" : group.first().toString(),
                group.last() == null ? "" : group.last().toString());
    }

    @Command(
            name = "redrive",
            mixinStandardHelpOptions = true,
            description = "Starts moving selected dead letters back; prints a handle for 'dead undo'."
                    + " 'sluice move list' shows the progress.")
    static final class Redrive implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Which which;

        @Option(
                names = "--to",
                paramLabel = "QUEUE",
                defaultValue = "",
                description = "Name or URL of the target queue (default: the source queue of each message).")
        private String to;

        @Option(
                names = "--rate",
                paramLabel = "N",
                defaultValue = "0",
                description = "Messages per second, 1 to 500 (default: as many as the cluster allows).")
        private int rate;

        @Option(
                names = "--dry-run",
                description = "Moves nothing; counts the messages that would be moved. -o json adds the first IDs.")
        private boolean dryRun;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                if (dryRun) {
                    show(client.deadLetters().groups(which.queue(), which.selection()), out);
                } else {
                    String handle = client.deadLetters().redrive(which.queue(), which.selection(), to, rate);
                    out.print(() -> Map.of("redrive_handle", handle), () -> handle);
                }
            });
        }
    }

    @Command(
            name = "undo",
            mixinStandardHelpOptions = true,
            description = "Moves the messages of a redrive or a 'msg move' back, and waits for them."
                    + " Those that were received since stay; it then exits with 4."
                    + " In a FIFO queue they join the end of their message group.")
    static final class Undo implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "HANDLE", description = "Handle of the redrive or move.")
        private String handle;

        @Override
        public Integer call() throws InterruptedException {
            return cluster.call((client, out) -> {
                List<String> handles = client.deadLetters().undo(handle);
                long redriven =
                        new MoveTask(client.services(), handle).awaitEnd().getApproximateNumberOfMessagesMoved();
                List<ListMessageMoveTasksResultEntry> moves = new ArrayList<>();
                for (String started : handles) {
                    moves.add(new MoveTask(client.services(), started).awaitEnd());
                }
                long returned = moves.stream()
                        .mapToLong(ListMessageMoveTasksResultEntry::getApproximateNumberOfMessagesMoved)
                        .sum();
                out.print(
                        () -> Fields.of("task_handles", handles, "redriven", redriven, "returned", returned),
                        () -> String.join("\n", handles));
                moves.stream()
                        .filter(move -> !move.getStatus().equals("COMPLETED"))
                        .forEach(move -> cluster.err()
                                .println("the move out of " + move.getSourceArn() + " ended as " + move.getStatus()
                                        + " " + move.getFailureReason()));
                cluster.err().println(returned + " of " + redriven + " messages returned");
                return returned < redriven ? ExitCode.CONDITION : ExitCode.OK;
            });
        }
    }
}
