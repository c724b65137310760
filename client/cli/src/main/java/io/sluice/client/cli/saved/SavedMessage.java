package io.sluice.client.cli.saved;

import static com.google.common.base.Preconditions.checkArgument;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Utf8;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.math.LongMath;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.BrowsedAttribute;
import io.sluice.api.v1.BrowsedMessage;
import io.sluice.api.v1.DeadLetterStory;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.MessageState;
import io.sluice.client.cli.support.Fields;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A message in a file. Empty texts are absent, and times are epoch milliseconds.
 *
 * @param source names the message or record that it was saved from; empty if a person or a program made it up
 * @param sentMillis when its source got it; 0 if that is unknown
 * @param dueMillis when the delay before its first delivery ends
 * @param expiresMillis when its own time to live ends
 */
public record SavedMessage(
        String source,
        long sentMillis,
        String body,
        SortedMap<String, MessageAttributeValue> attributes,
        String group,
        String deduplicationId,
        int priority,
        String traceHeader,
        Optional<Long> dueMillis,
        Optional<Long> expiresMillis) {
    static final int PRIORITY_DEFAULT = 4;
    static final String TRACE_HEADER = "AWSTraceHeader";
    static final String PRIORITY = "sluice.priority";
    static final String TIME_TO_LIVE = "sluice.timeToLive";
    public static final String MILLIS_TO_LIVE = "sluice.millisToLive";

    private static final int PRIORITY_MAX = 9;

    /** The fields that an import keeps. */
    private static final List<String> CONTENT =
            List.of("body", "attributes", "group", "deduplication_id", "priority", "trace_header", "due", "expires");

    /** With those that tell of the message's past, as export, receive, consume and peek write them. */
    private static final Set<String> FIELDS = ImmutableSet.<String>builder()
            .addAll(CONTENT)
            .add("message_id", "first_message_id", "sent", "sender_id", "sequence_number", "system_attributes")
            .add("md5_of_body", "body_bytes", "state", "receipt", "holder", "receives", "first_received")
            .add("last_received", "failed_receives", "dead_letter", "dead_letter_source_arn")
            .build();

    private static final String EXPECTATION = "a message can have " + String.join(", ", CONTENT);

    /** Returns what {@code msg export} writes for a message. */
    public static Map<String, Object> object(BrowsedMessage message) {
        Map<String, Object> object = Fields.of(
                "message_id", message.getMessageId(), "sent", time(message.getSentMillis()), "body", message.getBody());
        Map<String, Object> attributes = new TreeMap<>();
        message.getMessageAttributesMap().forEach((name, value) -> attributes.put(name, object(value)));
        object.put("attributes", attributes);
        object.put("group", message.getMessageGroupId());
        object.put("deduplication_id", message.getMessageDeduplicationId());
        object.put("priority", message.getPriority());
        object.put("trace_header", message.getTraceHeader());
        // The delay of a FIFO queue and the wait for a retry belong to the queue, not to the message.
        boolean ownDelay = message.getState() == MessageState.MESSAGE_STATE_DELAYED
                && message.getReceiveCount() == 0
                && message.getSequenceNumber().isEmpty();
        object.put("due", ownDelay ? time(message.getDueMillis()) : "");
        object.put("expires", time(message.getExpiresMillis()));
        object.put("first_message_id", message.getFirstMessageId());
        if (message.hasDeadLetter()) {
            DeadLetterStory story = message.getDeadLetter();
            object.put("dead_letter", Fields.of("reason", story.getReason(), "source_queue", story.getSourceQueue()));
        }
        object.values().removeIf(""::equals);
        return object;
    }

    private static Map<String, Object> object(BrowsedAttribute attribute) {
        String value = attribute.hasBinaryValue()
                ? Base64.getEncoder().encodeToString(attribute.getBinaryValue().toByteArray())
                : attribute.getStringValue();
        return Fields.of("type", attribute.getDataType(), "value", value);
    }

    private static String time(long millis) {
        return millis == 0 ? "" : Instant.ofEpochMilli(millis).toString();
    }

    /** @throws IllegalArgumentException if the record is no message */
    static SavedMessage of(JsonNode record, long nowMillis) {
        RecordFields fields = new RecordFields(record);
        return SavedStreamRecord.is(fields) ? ofStream(fields) : ofQueue(fields, nowMillis);
    }

    private static SavedMessage ofQueue(RecordFields fields, long nowMillis) {
        fields.allowOnly(FIELDS, EXPECTATION);
        RecordFields system = fields.member("system_attributes");
        String body = fields.text("body");
        checkArgument(
                fields.number("body_bytes")
                        .filter(bytes -> bytes > Utf8.encodedLength(body))
                        .isEmpty(),
                "the body is shorter than body_bytes, so it was cut; 'sluice msg export' writes whole bodies");
        SortedMap<String, MessageAttributeValue> attributes = attributes(fields.member("attributes"));
        String id = fields.text("message_id");
        if (id.isEmpty()) {
            // On a message that a queue has stored, these have had their effect, which the fields describe.
            checkArgument(!attributes.containsKey(TIME_TO_LIVE), "use the field expires, not %s", TIME_TO_LIVE);
            checkArgument(!attributes.containsKey("sluice.deliverAt"), "use the field due, not sluice.deliverAt");
        }
        checkArgument(
                !attributes.containsKey("sluice.idempotencyKey"),
                "use the field message_id, not sluice.idempotencyKey");
        long sentMillis =
                fields.time("sent").or(() -> system.number("SentTimestamp")).orElse(0L);
        boolean ownDelay = fields.number("receives").orElse(0L) == 0
                && fields.text("sequence_number").isEmpty();
        return new SavedMessage(
                id,
                sentMillis,
                body,
                attributes,
                either(fields.text("group"), system.text("MessageGroupId")),
                either(fields.text("deduplication_id"), system.text("MessageDeduplicationId")),
                priority(fields, system),
                either(fields.text("trace_header"), system.text(TRACE_HEADER)),
                fields.time("due").filter(_ -> ownDelay),
                fields.time("expires")
                        .or(() -> system.number(MILLIS_TO_LIVE).map(left -> LongMath.saturatedAdd(nowMillis, left))));
    }

    private static String either(String text, String otherwise) {
        return text.isEmpty() ? otherwise : text;
    }

    private static int priority(RecordFields fields, RecordFields system) {
        long priority = fields.number("priority")
                .or(() -> system.number(PRIORITY))
                .or(() -> fields.member("attributes").member(PRIORITY).number("value"))
                .orElse((long) PRIORITY_DEFAULT);
        checkArgument(priority <= PRIORITY_MAX, "the priority must be 0 to %s", PRIORITY_MAX);
        return (int) priority;
    }

    private static SortedMap<String, MessageAttributeValue> attributes(RecordFields all) {
        SortedMap<String, MessageAttributeValue> attributes = new TreeMap<>();
        for (Map.Entry<String, JsonNode> one : all.object().properties()) {
            try {
                attributes.put(one.getKey(), attribute(new RecordFields(one.getValue())));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("attribute " + one.getKey() + ": " + e.getMessage(), e);
            }
        }
        return attributes;
    }

    private static MessageAttributeValue attribute(RecordFields fields) {
        String form = "write it as {\"type\": \"String\", \"value\": \"text\"}";
        fields.allowOnly(Set.of("type", "value"), form);
        String type = fields.text("type");
        String text = fields.text("value");
        checkArgument(!type.isEmpty() && !text.isEmpty(), "it needs a type and a value; %s", form);
        checkArgument(
                Stream.of("String", "Number", "Binary").anyMatch(type::startsWith),
                "its type must be String, Number or Binary");
        MessageAttributeValue.Builder value = MessageAttributeValue.newBuilder().setDataType(type);
        return type.startsWith("Binary")
                ? value.setBinaryValue(ByteString.copyFrom(fields.base64("value")))
                        .build()
                : value.setStringValue(text).build();
    }

    /** Its partition key becomes the message group, which keeps the same order. */
    private static SavedMessage ofStream(RecordFields fields) {
        ByteString data = ByteString.copyFrom(SavedStreamRecord.data(fields));
        checkArgument(data.isValidUtf8(), "the record is binary, and the body of a message must be text");
        String sequenceNumber = fields.text("sequence_number");
        return new SavedMessage(
                sequenceNumber.isEmpty() ? "" : fields.text("shard") + " " + sequenceNumber,
                fields.time("arrival").orElse(0L),
                data.toStringUtf8(),
                new TreeMap<>(),
                fields.text("key"),
                "",
                PRIORITY_DEFAULT,
                "",
                Optional.empty(),
                Optional.empty());
    }

    /** Covers its source and content, but not its delay and lifetime. Queues remember it, so it must not change. */
    HashCode digest() {
        Hasher hasher = Hashing.sha256().newHasher().putLong(sentMillis).putInt(priority);
        Stream.of(source, body, group, deduplicationId, traceHeader)
                .forEach(part -> add(ByteString.copyFromUtf8(part), hasher));
        attributes.forEach((name, value) -> {
            add(ByteString.copyFromUtf8(name), hasher);
            add(value.getDataTypeBytes(), hasher);
            add(value.hasBinaryValue() ? value.getBinaryValue() : value.getStringValueBytes(), hasher);
        });
        return hasher.hash();
    }

    private static void add(ByteString part, Hasher hasher) {
        hasher.putInt(part.size()).putBytes(part.toByteArray());
    }

    /** As a queue counts it. */
    long sizeBytes() {
        long bytes = Utf8.encodedLength(body);
        for (Map.Entry<String, MessageAttributeValue> one : attributes.entrySet()) {
            MessageAttributeValue value = one.getValue();
            bytes += ByteString.copyFromUtf8(one.getKey()).size()
                    + Utf8.encodedLength(value.getDataType())
                    + Utf8.encodedLength(value.getStringValue())
                    + value.getBinaryValue().size();
        }
        return bytes;
    }
}
