package io.sluice.node.edge.queue.browse;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.BrowsedAttribute;
import io.sluice.api.v1.BrowsedMessage;
import io.sluice.api.v1.MessageState;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.Names;
import io.sluice.node.edge.queue.message.DeadLetterDetails;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.browse.BrowseEntry;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.record.v1.AttributeRecord;
import io.sluice.record.v1.PayloadRecord;

/** Converts messages that were read without receiving them into API responses. */
final class BrowsedMessages {
    private final QueueAddresses addresses;
    private final PayloadCipher cipher;
    private final MessageIds ids;

    BrowsedMessages(QueueAddresses addresses, MessageIds ids, PayloadCipher cipher) {
        this.cipher = cipher;
        this.ids = ids;
        this.addresses = addresses;
    }

    /** Converts a message and truncates its body to this many bytes. */
    BrowsedMessage show(LocatedResource queue, BrowseEntry one, int bodyBytesMax) {
        try {
            return show(queue, one, Payloads.open(one.payload(), cipher), bodyBytesMax)
                    .build();
        } catch (UnreadableData e) {
            cipher.failures().add(queue.id(), queue.name().name(), "Message " + id(queue, one) + ": " + e.reason());
            return show(queue, one, PayloadRecord.getDefaultInstance(), 0)
                    .setUnreadable(e.reason())
                    .build();
        }
    }

    private BrowsedMessage.Builder show(
            LocatedResource queue, BrowseEntry one, PayloadRecord payload, int bodyBytesMax) {
        BrowsedMessage.Builder message = BrowsedMessage.newBuilder()
                .setMessageId(id(queue, one))
                .setState(state(one.state()))
                .setBody(cut(payload.getBody(), bodyBytesMax).toStringUtf8())
                .setBodySize(payload.getBody().size())
                .setMd5OfBody(Digests.hex(payload.getBodyMd5().toByteArray()))
                .setMessageGroupId(payload.getGroupId())
                .setMessageDeduplicationId(payload.getDeduplicationId())
                .setSenderId(payload.getSenderId())
                .setSentMillis(one.sentMillis())
                .setReceiveCount(one.receives())
                .setFirstReceivedMillis(one.firstReceivedMillis())
                .setLastReceivedMillis(one.lastReceivedMillis())
                .setDueMillis(one.dueMillis())
                .setHolder(one.holder())
                .setExpiresMillis(one.endMillis())
                .addAllFailedReceives(DeadLetterDetails.of(one.failed()));
        DeadLetterDetails.of(one.origin()).ifPresent(message::setDeadLetter);
        message.setPriority(one.priority()).setTraceHeader(payload.getTraceHeader());
        one.first().ifPresent(first -> message.setFirstMessageId(ids.of(first.queue(), first.sequence())));
        if (Names.isFifo(queue.name().name())) {
            message.setSequenceNumber(ids.sequenceNumber(queue.id(), one.sequence()));
        }
        for (AttributeRecord attribute : payload.getAttributesList()) {
            message.putMessageAttributes(attribute.getName(), value(attribute));
        }
        message.removeMessageAttributes(ReservedAttributes.IDEMPOTENCY_KEY);
        one.origin()
                .filter(origin -> !origin.source().equals(MessageOrigin.NO_QUEUE))
                .map(origin ->
                        new ResourceName(queue.name().kind(), queue.name().account(), origin.sourceName()))
                .ifPresent(source -> message.setDeadLetterSourceArn(addresses.arn(source)));
        return message;
    }

    /** The message id. A dead letter keeps the id that it got in its first queue. */
    private String id(LocatedResource queue, BrowseEntry one) {
        return one.origin()
                .map(origin -> ids.of(origin.queue(), origin.sequence()))
                .orElseGet(() -> ids.of(queue.id(), one.sequence()));
    }

    /** Truncates UTF-8 text to at most this many bytes without splitting a character. */
    private static ByteString cut(ByteString body, int bytesMax) {
        if (body.size() <= bytesMax) {
            return body;
        }
        int end = bytesMax;
        while (end > 0 && (body.byteAt(end) & 0xC0) == 0x80) {
            end--;
        }
        return body.substring(0, end);
    }

    private static MessageState state(BrowsedState state) {
        return switch (state) {
            case VISIBLE -> MessageState.MESSAGE_STATE_VISIBLE;
            case IN_FLIGHT -> MessageState.MESSAGE_STATE_IN_FLIGHT;
            case DELAYED -> MessageState.MESSAGE_STATE_DELAYED;
        };
    }

    private static BrowsedAttribute value(AttributeRecord record) {
        BrowsedAttribute.Builder value = BrowsedAttribute.newBuilder().setDataType(record.getDataType());
        ByteString bytes = record.getValue();
        return (record.getBinary() ? value.setBinaryValue(bytes) : value.setStringValueBytes(bytes)).build();
    }
}
