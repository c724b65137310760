package io.sluice.node.worker.link;

import com.google.common.collect.Maps;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import java.util.Set;

/** What a link sends for a message. Its id at the source is the key that drops a repeated send. */
final class MessageCopies {
    static final String KEY_ATTRIBUTE = "sluice.idempotencyKey";

    /** These have had their effect at the source. */
    private static final Set<String> SPENT = Set.of(KEY_ATTRIBUTE, "sluice.deliverAt");

    private static final String TRACE = "AWSTraceHeader";

    private MessageCopies() {}

    static String groupOf(Message message) {
        return message.getAttributesOrDefault("MessageGroupId", "");
    }

    static SendMessageBatchRequestEntry of(Message message, int id, boolean fifo) {
        var copy = SendMessageBatchRequestEntry.newBuilder()
                .setId(Integer.toString(id))
                .setMessageBody(message.getBody())
                .setMessageGroupId(groupOf(message))
                .setIdempotencyKey(message.getMessageId())
                .putAllMessageAttributes(
                        Maps.filterKeys(message.getMessageAttributesMap(), name -> !SPENT.contains(name)));
        if (message.containsAttributes(TRACE)) {
            copy.putMessageSystemAttributes(TRACE, text(message.getAttributesOrThrow(TRACE)));
        }
        // A backlog can hold a sender's deduplication id twice. And a message has had its delay.
        return (fifo ? copy.setMessageDeduplicationId(message.getMessageId()) : copy.setDelaySeconds(0)).build();
    }

    static MessageAttributeValue text(String value) {
        return MessageAttributeValue.newBuilder()
                .setDataType("String")
                .setStringValue(value)
                .build();
    }
}
