package io.sluice.client.cli.topic;

import io.sluice.client.BatchResult;
import io.sluice.client.MessageAttribute;
import io.sluice.client.PublishedMessage;
import io.sluice.client.SendKey;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.cli.support.AttributeText;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.InputBatches;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Spans;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice topic publish}. */
@Command(
        name = "publish",
        mixinStandardHelpOptions = true,
        description = {
            "Publishes each BODY, or else each line of stdin that is not blank.",
            "With -o json, prints one line with the id of each message."
        })
final class PublishCommand implements Callable<Integer> {
    private static final int BATCH_MAX = 10;
    private static final int BATCH_BYTES_MAX = 128 * 1024;

    @Mixin
    private Cluster cluster;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "Name or ARN of the topic.")
    private String topic;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "BODY", description = "Text in UTF-8. " + BodyText.HELP)
    private List<String> texts = new ArrayList<>();

    @Option(
            names = {"-a", "--attribute"},
            paramLabel = "NAME=TYPE:VALUE",
            description = "Message attribute, such as color=String:red; Binary values are in base64; repeatable.")
    private Map<String, String> attributes = new TreeMap<>();

    @Option(names = "--subject", paramLabel = "TEXT", description = "The subject in the envelope.")
    private String subject = "";

    @Option(names = "--group", paramLabel = "ID", description = "The message group; required on FIFO topics.")
    private String group = "";

    @Option(
            names = "--dedup-id",
            paramLabel = "ID",
            description = "The deduplication ID of a single message for a FIFO topic.")
    private String deduplicationId = "";

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "Idempotency key of a single message: a repeated publish gets the first answer and delivers"
                    + " nothing; the same key with other content is rejected.")
    private @Nullable String key;

    @Option(
            names = "--key-window",
            paramLabel = "SPAN",
            description = "How long the key is remembered, such as 1d, at most 7d (default: the topic's"
                    + " IdempotencyWindow, which is one day unless set).")
    private @Nullable String keyWindow;

    @Override
    public Integer call() throws IOException {
        if (!deduplicationId.isEmpty() && texts.size() != 1) {
            throw new IllegalArgumentException("--dedup-id requires exactly one message");
        }
        if (key != null && (key.isEmpty() || texts.size() != 1)) {
            throw new IllegalArgumentException("--key requires a key, and exactly one message");
        }
        if (keyWindow != null && key == null) {
            throw new IllegalArgumentException("--key-window requires --key");
        }
        Map<String, MessageAttribute> parsed = new TreeMap<>();
        attributes.forEach((name, value) -> parsed.put(name, AttributeText.parse(value)));
        if (key != null) {
            TopicMessage message = message(BodyText.message(texts.getFirst()), parsed)
                    .withKey(new SendKey(key, keyWindow == null ? null : Spans.parse(keyWindow)));
            return cluster.run((client, out) -> show(client.topics().publish(topic, message), out));
        }
        return cluster.run((client, out) -> {
            long count = new InputBatches(BATCH_MAX, BATCH_BYTES_MAX, bodies -> publish(client, out, bodies, parsed))
                    .sendAll(texts, cluster.err());
            if (!out.json()) {
                out.text(count + " published");
            }
        });
    }

    private void publish(SluiceClient client, Output out, List<String> bodies, Map<String, MessageAttribute> parsed) {
        List<TopicMessage> messages =
                bodies.stream().map(body -> message(body, parsed)).toList();
        BatchResult<PublishedMessage> result = client.topics().publishBatch(topic, messages);
        for (PublishedMessage message : result.successful().values()) {
            out.print(
                    () -> Fields.of("message_id", message.messageId(), "sequence_number", message.sequenceNumber()),
                    () -> "");
        }
        result.requireSuccess();
    }

    private TopicMessage message(String body, Map<String, MessageAttribute> parsed) {
        return new TopicMessage(body, subject, parsed, group, deduplicationId, null);
    }

    private static void show(PublishedMessage message, Output out) {
        out.print(
                () -> Fields.of(
                        "message_id", message.messageId(),
                        "sequence_number", message.sequenceNumber(),
                        "replayed", message.replayed()),
                () -> message.replayed() ? "already published" : "1 published");
    }
}
