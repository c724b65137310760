package io.sluice.client.cli.topic;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.PublishResponse;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.BatchResult;
import io.sluice.client.MessageAttribute;
import io.sluice.client.PublishedMessage;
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
            PublishRequest request = keyed(key, BodyText.message(texts.getFirst()), parsed);
            return cluster.run(
                    (client, out) -> show(client.services().call(TopicServiceGrpc.getPublishMethod(), request), out));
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
        List<TopicMessage> messages = bodies.stream()
                .map(body -> new TopicMessage(body, subject, parsed, group, deduplicationId, null))
                .toList();
        BatchResult<PublishedMessage> result = client.topics().publishBatch(topic, messages);
        for (PublishedMessage message : result.successful().values()) {
            out.print(
                    () -> Fields.of("message_id", message.messageId(), "sequence_number", message.sequenceNumber()),
                    () -> "");
        }
        result.requireSuccess();
    }

    private PublishRequest keyed(String idempotencyKey, String body, Map<String, MessageAttribute> parsed) {
        PublishRequest.Builder request = PublishRequest.newBuilder()
                .setTopicArn(topic)
                .setMessage(body)
                .setMessageGroupId(group)
                .setMessageDeduplicationId(deduplicationId)
                .setIdempotencyKey(idempotencyKey);
        if (!subject.isEmpty()) {
            request.setSubject(subject);
        }
        if (keyWindow != null) {
            request.setIdempotencyWindowSeconds(
                    Ints.saturatedCast(Spans.parse(keyWindow).toSeconds()));
        }
        parsed.forEach((name, attribute) -> request.putMessageAttributes(name, value(attribute)));
        return request.build();
    }

    private static MessageAttributeValue value(MessageAttribute attribute) {
        MessageAttributeValue.Builder value = MessageAttributeValue.newBuilder().setDataType(attribute.type());
        return switch (attribute) {
            case MessageAttribute.Text text ->
                value.setStringValue(text.value()).build();
            case MessageAttribute.Binary binary ->
                value.setBinaryValue(ByteString.copyFrom(binary.value())).build();
        };
    }

    private static void show(PublishResponse response, Output out) {
        out.print(
                () -> Fields.of(
                        "message_id", response.getMessageId(),
                        "sequence_number", response.getSequenceNumber(),
                        "replayed", response.getReplayed()),
                () -> response.getReplayed() ? "already published" : "1 published");
    }
}
