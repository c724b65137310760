package io.sluice.client.cli.queue;

import io.sluice.api.v1.BrowsedMessage;
import io.sluice.api.v1.SearchMessagesResponse;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.saved.SavedMessage;
import io.sluice.client.cli.support.BackgroundCall;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice msg export}. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description = {
            "Writes the messages that are now in a queue to stdout, one JSON object per line, for 'msg import'."
                    + " Receives and deletes nothing.",
            "Exits with 1 if a message is unreadable, and with 4 if the expression fails on one;"
                    + " the others are written."
        })
final class MessageExportCommand implements Callable<Integer> {
    private static final int BODY_BYTES_MAX = 1 << 20;
    private static final int UNREADABLE_SHOWN = 20;

    @Mixin
    private Cluster cluster;

    @Mixin
    private NamedQueue queue;

    @Option(
            names = "--where",
            paramLabel = "EXPRESSION",
            description = "Only messages that match this CEL expression. " + ChosenMessages.VARIABLES_WITH_STATE)
    private @Nullable String expression;

    private long written;
    private long unreadable;
    private long failed;

    @Override
    public Integer call() throws InterruptedException {
        if (expression != null && expression.isBlank()) {
            throw new IllegalArgumentException("--where needs an expression");
        }
        return cluster.call((client, out) -> {
            ChosenMessages chosen = ChosenMessages.now(
                            client.services(), queue.nameOrUrl(), Objects.requireNonNullElse(expression, ""))
                    .judgedWhenRead();
            try {
                writeAll(chosen, out);
            } catch (SluiceException | CommandFailure e) {
                if (written > 0) {
                    cluster.err().println("sluice: the export is incomplete");
                }
                throw e;
            }
            chosen.warnOfOthers(failed, cluster.err());
            cluster.err().println(written + " exported" + (unreadable > 0 ? ", " + unreadable + " unreadable" : ""));
            return unreadable > 0 ? ExitCode.ERROR : failed > 0 ? ExitCode.CONDITION : ExitCode.OK;
        });
    }

    /** Returns when the output has them for good, because the next command may delete them. */
    private void writeAll(ChosenMessages chosen, Output out) throws InterruptedException {
        SearchMessagesResponse page = chosen.page("", BODY_BYTES_MAX);
        while (page.getMore()) {
            String cursor = page.getCursor();
            var next = BackgroundCall.start(() -> chosen.page(cursor, BODY_BYTES_MAX));
            write(page, out);
            page = next.await();
        }
        write(page, out);
        out.awaitReader();
        out.sync();
    }

    private void write(SearchMessagesResponse page, Output out) {
        List<Map<String, Object>> objects = new ArrayList<>();
        for (BrowsedMessage message : page.getMessagesList()) {
            if (message.getUnreadable().isEmpty()) {
                objects.add(SavedMessage.object(message));
            } else if (++unreadable <= UNREADABLE_SHOWN) {
                cluster.err()
                        .println("sluice: message " + message.getMessageId() + " is unreadable: "
                                + message.getUnreadable());
            }
        }
        out.objects(objects);
        written += objects.size();
        failed += page.getFailed();
    }
}
