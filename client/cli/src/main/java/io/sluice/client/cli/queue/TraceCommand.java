package io.sluice.client.cli.queue;

import io.sluice.client.MessageTrace;
import io.sluice.client.TraceEntry;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "trace",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the history of a message.",
            "A queue records it if its attribute TraceRetentionPeriod, in seconds, is set.",
            "A message keeps its ID in the dead-letter queue."
        })
final class TraceCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Parameters(
            index = "0",
            paramLabel = "QUEUE",
            description = "Name or URL of the queue that the message is or was in.")
    private String queue;

    @Parameters(index = "1", paramLabel = "ID", description = "ID of the message.")
    private String id;

    @Override
    public Integer call() {
        return cluster.call((client, out) -> {
            MessageTrace trace = client.queues().trace(queue, id);
            if (!trace.kept()) {
                cluster.err().println("sluice: this queue keeps no traces; set its attribute TraceRetentionPeriod");
            }
            out.print(
                    () -> Fields.of(
                            "kept",
                            trace.kept(),
                            "entries",
                            trace.entries().stream().map(TraceCommand::shown).toList()),
                    () -> Output.table(
                            List.of("TIME", "EVENT", "RECEIVE", "HIDDEN UNTIL", "DETAILS"),
                            trace.entries().stream().map(TraceCommand::row).toList()));
            return trace.entries().isEmpty() ? ExitCode.NOT_FOUND : ExitCode.OK;
        });
    }

    private static Map<String, Object> shown(TraceEntry entry) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("event", entry.event());
        shown.put("at", entry.at().toString());
        shown.put("receive_number", entry.receiveNumber());
        shown.put("hidden_until", text(entry.hiddenUntil()));
        shown.put("who", entry.who());
        return shown;
    }

    private static List<String> row(TraceEntry entry) {
        return List.of(
                entry.at().toString(),
                entry.event(),
                entry.receiveNumber() == 0 ? "" : Long.toString(entry.receiveNumber()),
                text(entry.hiddenUntil()),
                entry.who());
    }

    private static String text(@Nullable Instant time) {
        return time == null ? "" : time.toString();
    }
}
