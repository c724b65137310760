package io.sluice.node.worker.link;

import com.google.common.collect.Maps;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.node.api.message.ReservedAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a link sends for a message. A key drops a repeated send. The message's id is not enough for that, because
 * clusters that began as copies of one disk give the same ids.
 *
 * @param source the name of the queue that the messages come from
 */
record MessageCopies(String source, boolean fifo) {
    /** These have had their effect at the source. */
    private static final Set<String> SPENT = Set.of(ReservedAttributes.IDEMPOTENCY_KEY, ReservedAttributes.DELIVER_AT);

    private static final String TRACE = "AWSTraceHeader";

    /**
     * The forms of a message's copy. A target of the newest format needs only the first. One that still uses ids as
     * keys may refuse it for another content under that id: the second form then finds out whether that is this
     * message, as release 0.4.0 has sent it, and otherwise the third stores it.
     */
    List<SendMessageBatchRequestEntry> of(Message message, int id) {
        var copy = SendMessageBatchRequestEntry.newBuilder()
                .setId(Integer.toString(id))
                .setMessageBody(message.getBody())
                .setMessageGroupId(message.getAttributesOrDefault("MessageGroupId", ""))
                .putAllMessageAttributes(
                        Maps.filterKeys(message.getMessageAttributesMap(), name -> !SPENT.contains(name)));
        if (message.containsAttributes("DeadLetterQueueSourceArn")) {
            copy.putMessageSystemAttributes(
                    ReservedAttributes.MILLIS_TO_LIVE, text("0")); // whatever its attributes ask for
        }
        Stream.of(TRACE, ReservedAttributes.PRIORITY, ReservedAttributes.MILLIS_TO_LIVE)
                .filter(message::containsAttributes)
                .forEach(name -> copy.putMessageSystemAttributes(name, text(message.getAttributesOrThrow(name))));
        String key = key(message, copy.getMessageAttributesMap());
        return List.of(
                under(key, copy)
                        .setIdempotencyKey(message.getMessageId())
                        .putMessageSystemAttributes(ReservedAttributes.COPY_KEY, text(key))
                        .build(),
                under(message.getMessageId(), copy).build(),
                under(key, copy).build());
    }

    /** A backlog can hold a sender's deduplication id twice. And a message has had its delay. */
    private SendMessageBatchRequestEntry.Builder under(String key, SendMessageBatchRequestEntry.Builder copy) {
        SendMessageBatchRequestEntry.Builder keyed = copy.clone().setIdempotencyKey(key);
        return fifo ? keyed.setMessageDeduplicationId(key) : keyed.setDelaySeconds(0);
    }

    /** Targets remember it, so every release must compute the same. */
    private String key(Message message, Map<String, MessageAttributeValue> attributes) {
        Hasher hasher = Hashing.sha256().newHasher();
        Stream.of(
                        source,
                        message.getMessageId(),
                        message.getAttributesOrDefault("SentTimestamp", ""),
                        message.getAttributesOrDefault("MessageGroupId", ""),
                        message.getBody())
                .forEach(part -> add(ByteString.copyFromUtf8(part), hasher));
        new TreeMap<>(attributes).forEach((name, value) -> {
            add(ByteString.copyFromUtf8(name), hasher);
            add(value.getDataTypeBytes(), hasher);
            add(value.hasBinaryValue() ? value.getBinaryValue() : value.getStringValueBytes(), hasher);
        });
        return hasher.hash().toString().substring(0, 32);
    }

    private static void add(ByteString part, Hasher hasher) {
        hasher.putInt(part.size()).putBytes(part.asReadOnlyByteBuffer());
    }

    /** For a server that does not know the {@link ReservedAttributes} of a copy. */
    static SendMessageBatchRequestEntry withoutTerms(SendMessageBatchRequestEntry entry) {
        return entry.toBuilder()
                .clearMessageSystemAttributes()
                .putAllMessageSystemAttributes(Maps.filterKeys(entry.getMessageSystemAttributesMap(), TRACE::equals))
                .build();
    }

    /** The message with what is left of its lifetime after a wait. One that has none left expires at its target. */
    static Message after(long millis, Message message) {
        return Optional.ofNullable(
                        Longs.tryParse(message.getAttributesOrDefault(ReservedAttributes.MILLIS_TO_LIVE, "")))
                .map(left -> message.toBuilder()
                        .putAttributes(ReservedAttributes.MILLIS_TO_LIVE, Long.toString(Math.max(1, left - millis)))
                        .build())
                .orElse(message);
    }

    static MessageAttributeValue text(String value) {
        return MessageAttributeValue.newBuilder()
                .setDataType("String")
                .setStringValue(value)
                .build();
    }
}
