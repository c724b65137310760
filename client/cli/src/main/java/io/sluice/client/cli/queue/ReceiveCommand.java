package io.sluice.client.cli.queue;

import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.ReceivedMessages;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "receive",
        mixinStandardHelpOptions = true,
        description = "Receives messages once and prints them; they stay hidden until deleted or until their visibility"
                + " timeout ends.")
public final class ReceiveCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Mixin
    private NamedQueue queue;

    @Option(
            names = "--max",
            paramLabel = "N",
            defaultValue = "1",
            description = "Maximum number of messages, 1 to 10 (default: 1).")
    private int messagesMax;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            defaultValue = "0",
            description = "How long to wait for messages, 0 to 20 (default: 0).",
            converter = Seconds.class)
    private int waitSeconds;

    @Option(
            names = "--visibility",
            paramLabel = "SECONDS",
            description = "Visibility timeout, 0 to 43200: how long the messages stay hidden.",
            converter = Seconds.class)
    private @Nullable Integer visibilitySeconds;

    @Option(
            names = "--attempt",
            paramLabel = "ID",
            defaultValue = "",
            description = "FIFO queues: ID of this receive attempt; repeating it returns the same messages.")
    private String attempt;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "",
            description = "Consumer name shown in traces and dead letters.")
    private String name;

    @Option(names = "--delete", description = "Deletes each message once it is printed, as 'consume' does.")
    private boolean delete;

    @Override
    public Integer call() throws InterruptedException {
        return cluster.call((client, out) -> {
            ReceiveOptions options = ReceiveOptions.upTo(messagesMax)
                    .withWait(Duration.ofSeconds(waitSeconds))
                    .withAttempt(attempt)
                    .withConsumer(name);
            if (visibilitySeconds != null) {
                options = options.withVisibility(Duration.ofSeconds(visibilitySeconds));
            }
            ReceivedMessages received = client.queues().poll(queue.nameOrUrl(), options);
            if (!delete || received.messages().isEmpty()) {
                out.print(() -> object(received), () -> text(received));
                return ExitCode.OK;
            }
            List<String> taken = new ArrayList<>();
            int code;
            try {
                print(received, out, taken);
            } finally {
                code = DeleteCommand.delete(client, queue.nameOrUrl(), taken, cluster.err());
            }
            return code;
        });
    }

    /** Adds to {@code taken} the receipt of each message that the output has for good, also if a later one fails. */
    private static void print(ReceivedMessages received, Output out, List<String> taken) throws InterruptedException {
        if (out.json()) {
            out.object(object(received));
        }
        for (ReceivedMessage message : received.messages()) {
            if (!out.json()) {
                out.text(MessageView.text(message));
            }
            out.awaitReader();
            out.sync();
            taken.add(message.receipt());
        }
        if (!out.json() && !received.withheld().isEmpty()) {
            out.text("held back by: " + received.withheld());
        }
    }

    private static Map<String, Object> object(ReceivedMessages received) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put(
                "messages",
                received.messages().stream().map(MessageView::object).toList());
        if (!received.withheld().isEmpty()) {
            object.put("withheld", received.withheld());
        }
        return object;
    }

    private static String text(ReceivedMessages received) {
        String messages = received.messages().isEmpty()
                ? "no messages"
                : received.messages().stream().map(MessageView::text).collect(Collectors.joining("\n"));
        return received.withheld().isEmpty() ? messages : messages + "\nheld back by: " + received.withheld();
    }
}
