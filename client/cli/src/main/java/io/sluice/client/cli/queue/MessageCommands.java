package io.sluice.client.cli.queue;

import io.sluice.client.BrowseOptions;
import io.sluice.client.BrowsePage;
import io.sluice.client.cli.saved.ImportCommand;
import io.sluice.client.cli.support.Cluster;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Commands that work on the messages in a queue without receiving them. */
@Command(
        name = "msg",
        mixinStandardHelpOptions = true,
        description = "Shows, exports, imports, moves and deletes messages without receiving them.",
        subcommands = {
            MessageCommands.Peek.class,
            SearchCommand.class,
            TailCommand.class,
            TraceCommand.class,
            MessageExportCommand.class,
            ImportCommand.class,
            ChosenCommands.Move.class,
            ChosenCommands.Delete.class
        })
public final class MessageCommands implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "missing subcommand: peek, search, tail, trace, export, import, move or delete");
    }

    @Command(
            name = "peek",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "Shows the messages in a queue, starting with the oldest, or the newest ones with --newest.")
    static final class Peek implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Option(
                names = "--max",
                paramLabel = "N",
                defaultValue = "20",
                description = "Maximum number of messages, 1 to 1000 (default: 20).")
        private int messagesMax;

        @Option(
                names = "--cursor",
                paramLabel = "TEXT",
                defaultValue = "",
                description = "Continues from the cursor of a previous page.")
        private String cursor;

        @Option(names = "--newest", description = "Shows the newest messages instead of the oldest.")
        private boolean newest;

        @Mixin
        private BrowseSelection selection;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                BrowseOptions options = selection.options(messagesMax);
                options = newest ? options.withNewest(messagesMax) : options.withCursor(cursor);
                BrowsePage page = client.queues().browse(queue.nameOrUrl(), options);
                out.print(() -> object(page), () -> BrowsedView.table(page));
            });
        }
    }

    private static Map<String, Object> object(BrowsePage page) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("messages", page.messages().stream().map(BrowsedView::object).toList());
        object.put("cursor", page.cursor());
        object.put("more", page.more());
        object.put("scanned", page.scanned());
        object.put("at", page.at().toString());
        return object;
    }
}
