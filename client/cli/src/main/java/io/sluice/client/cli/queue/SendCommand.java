package io.sluice.client.cli.queue;

import io.sluice.client.MessageAttribute;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.QueueSender;
import io.sluice.client.SentMessage;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.saved.SavedLines;
import io.sluice.client.cli.support.AttributeText;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.InputBatches;
import io.sluice.client.cli.support.Seconds;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "send",
        mixinStandardHelpOptions = true,
        description = {
            "Sends each BODY as a message, or the whole --file as one, or else each line of stdin that is not blank.",
            "With -o json, lists the ids of the first 1,000.",
            "Text is UTF-8. A file may be UTF-16 if it has a byte-order mark, which is not part of the message.",
            "Exits with 0 only if every message is on the disks of a majority of replicas."
        })
public final class SendCommand implements Callable<Integer> {
    /** Upper bound of unanswered sends. */
    private static final int WINDOW = 1000;

    private static final int WINDOW_BYTES = 16 << 20;
    private static final int NUMBERS_SHOWN = 20;

    /** One batch at a time, so that messages are stored in the given order. */
    private static final QueueSender.Limits IN_ORDER = new QueueSender.Limits(1, WINDOW, Duration.ofSeconds(30));

    @Spec
    private CommandSpec spec;

    @Mixin
    private Cluster cluster;

    @Mixin
    private NamedQueue queue;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "BODY", description = "Message bodies. " + BodyText.HELP)
    private List<String> bodies = new ArrayList<>();

    @Option(names = "--file", paramLabel = "FILE", description = "Sends the whole file as one message.")
    private @Nullable Path file;

    @Option(
            names = "--delay",
            paramLabel = "SECONDS",
            description = "Delay until the messages are visible, 0 to 900.",
            converter = Seconds.class)
    private @Nullable Integer delaySeconds;

    @Option(
            names = {"-a", "--attribute"},
            paramLabel = "NAME=TYPE:VALUE",
            description = "Message attribute, such as color=String:red; Binary values are in base64; repeatable.")
    private Map<String, String> attributes = new TreeMap<>();

    @Option(names = "--group", paramLabel = "ID", defaultValue = "", description = "The message group.")
    private String group;

    @Option(
            names = "--priority",
            paramLabel = "N",
            description =
                    "Priority, 0 to 9; 9 is the most urgent (default: 4); for queues with MessagePriorities=true.")
    private @Nullable Integer priority;

    @Option(
            names = "--dedup-id",
            paramLabel = "ID",
            defaultValue = "",
            description = "The deduplication ID of a single message for a FIFO queue.")
    private String deduplicationId;

    @Mixin
    private SendTermsOptions terms;

    private final List<Map<String, Object>> answers = new ArrayList<>();
    private int sent;
    private int failed;

    @Override
    public Integer call() throws IOException {
        if (file != null && !bodies.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "give either BODY or --file, not both");
        }
        if (!deduplicationId.isEmpty() && file == null && bodies.size() != 1) {
            throw new ParameterException(spec.commandLine(), "--dedup-id requires exactly one message");
        }
        if (terms.hasKey() && file == null && bodies.size() != 1) {
            throw new ParameterException(spec.commandLine(), "--key requires exactly one message");
        }
        Map<String, MessageAttribute> parsed = new TreeMap<>();
        attributes.forEach((name, value) -> parsed.put(name, AttributeText.parse(value)));
        return cluster.call((client, out) -> {
            // Each result is awaited and reported. Closing the sender would report a failure again.
            send(QueueSender.open(client.queues(), queue.nameOrUrl(), IN_ORDER), parsed);
            out.print(this::object, () -> sent + " sent" + (failed > 0 ? ", " + failed + " failed" : ""));
            return failed == 0 ? ExitCode.OK : ExitCode.ERROR;
        });
    }

    private void send(QueueSender sender, Map<String, MessageAttribute> parsed) throws IOException {
        if (file != null) {
            sendAll(sender, List.of(SavedText.read(file)), parsed);
            return;
        }
        try {
            new InputBatches(WINDOW, WINDOW_BYTES, texts -> sendAll(sender, texts, parsed)).send(bodies);
        } catch (IOException | RuntimeException e) {
            if (sent > 0) {
                cluster.err().println("sluice: " + sent + " were sent before this error");
            }
            throw e;
        }
    }

    private Map<String, Object> object() {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("sent", sent);
        object.put("failed", failed);
        object.put("messages", answers);
        return object;
    }

    private void sendAll(QueueSender sender, List<String> texts, Map<String, MessageAttribute> parsed) {
        if (sent + failed == 0 && SavedLines.isSaved(texts.getFirst())) {
            // Not refused: the verb that writes these lines may have deleted their messages.
            cluster.err()
                    .println("sluice: this looks like saved messages, and each is sent with all its JSON as the body;"
                            + " to get them back as they were, use 'sluice msg import'");
        }
        @Nullable Duration delay = delaySeconds == null ? null : Duration.ofSeconds(delaySeconds);
        List<CompletableFuture<SentMessage>> futures = new ArrayList<>();
        for (String text : texts) {
            OutgoingMessage message =
                    new OutgoingMessage(text, delay, parsed, Map.of(), group, deduplicationId, null, null, priority);
            futures.add(sender.send(terms.apply(message)));
        }
        List<Refusal> refusals = new ArrayList<>();
        for (CompletableFuture<SentMessage> future : futures) {
            try {
                answered(future.join());
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof SluiceException trouble)) {
                    throw e;
                }
                failed++;
                refusals.add(new Refusal(sent + failed, trouble));
            }
        }
        report(refusals);
    }

    /** A message that was not sent, by its number from 1. */
    private record Refusal(int number, SluiceException cause) {}

    /** Tells each cause once, with the numbers of its messages. If nothing was sent, the last one ends the command. */
    private void report(List<Refusal> refusals) {
        Map<String, List<Integer>> numbers = new LinkedHashMap<>();
        refusals.forEach(refusal -> numbers.computeIfAbsent(
                        String.valueOf(refusal.cause().getMessage()), any -> new ArrayList<>())
                .add(refusal.number()));
        Optional<SluiceException> last = refusals.stream()
                .map(Refusal::cause)
                .reduce((earlier, later) -> later)
                .filter(any -> sent == 0);
        last.ifPresent(trouble -> numbers.remove(String.valueOf(trouble.getMessage())));
        numbers.forEach((cause, ofCause) -> cluster.err().println("sluice: " + notSent(ofCause) + ": " + cause));
        if (last.isPresent()) {
            throw last.get();
        }
    }

    private static String notSent(List<Integer> numbers) {
        return (numbers.size() == 1 ? "a message was" : numbers.size() + " messages were") + " not sent (number "
                + numbers.stream().limit(NUMBERS_SHOWN).map(String::valueOf).collect(Collectors.joining(", "))
                + (numbers.size() > NUMBERS_SHOWN ? ", ...)" : ")");
    }

    private void answered(SentMessage message) {
        sent++;
        if (answers.size() < WINDOW) {
            Map<String, Object> answer = new LinkedHashMap<>();
            answer.put("message_id", message.messageId());
            answer.put("md5_of_body", message.md5OfBody());
            if (!message.sequenceNumber().isEmpty()) {
                answer.put("sequence_number", message.sequenceNumber());
            }
            if (message.replayed()) {
                answer.put("replayed", true);
            }
            answers.add(answer);
        }
    }
}
