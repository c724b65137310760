package io.sluice.node.edge.queue.message;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.api.message.UserAttribute;
import io.sluice.node.api.queue.ReadableMessages;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueReply.ReceivedOne;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.record.v1.AttributeRecord;
import io.sluice.record.v1.PayloadRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Converts received messages into API responses, with the attributes that one receiver has requested. */
public final class MessageView {
    private final Receipts receipts;
    private final MessageIds ids;
    private final Digests digests;
    private final SystemAttributes system;
    private final AttributeFilter filter;
    private final PayloadCipher cipher;
    private final QueueAddresses addresses;
    private final LongSupplier clockMillis;

    private MessageView(Maker maker, SystemAttributes system, AttributeFilter filter) {
        this.receipts = maker.receipts();
        this.digests = maker.digests();
        this.addresses = maker.addresses();
        this.ids = maker.ids();
        this.system = system;
        this.filter = filter;
        this.cipher = maker.cipher();
        this.clockMillis = maker.clockMillis();
    }

    /** Creates views from services that all views of this node share. */
    public record Maker(
            Receipts receipts,
            Digests digests,
            QueueAddresses addresses,
            MessageIds ids,
            PayloadCipher cipher,
            LongSupplier clockMillis) {
        /** Creates the view for a receiver that requests these attributes. */
        public Validated<MessageView> view(List<String> system, List<String> formerSystem, List<String> user) {
            return SystemAttributes.of(system, formerSystem)
                    .then(asked -> Validated.good(new MessageView(this, asked, AttributeFilter.of(user))));
        }
    }

    /** Converts the messages of a reply that can be handed to the receiver. */
    public ReadableMessages show(LocatedResource queue, List<ReceivedOne> messages, List<ReceivedOne> following) {
        List<ReadableMessages.Shown> shown = new ArrayList<>(messages.size());
        List<ReceivedOne> withheld = new ArrayList<>();
        String reason = "";
        for (int i = 0; i < messages.size(); i++) {
            ReceivedOne one = messages.get(i);
            try {
                shown.add(new ReadableMessages.Shown(one, show(queue, one)));
            } catch (UnreadableData e) {
                reason = "Message " + id(queue.id(), one) + ": " + e.reason();
                cipher.failures().add(queue.id(), queue.name().name(), reason);
                withheld.add(one);
                if (queue.isFifo()) {
                    // Its message group is in the payload, so any later message may belong to it.
                    withheld.addAll(messages.subList(i + 1, messages.size()));
                    withheld.addAll(following);
                    break;
                }
            }
        }
        return new ReadableMessages(shown, withheld, reason);
    }

    private String id(ResourceId queue, ReceivedOne received) {
        return received.origin()
                .map(origin -> ids.of(origin.queue(), origin.sequence()))
                .orElseGet(() -> ids.of(queue, received.sequence()));
    }

    private Message show(LocatedResource locatedQueue, ReceivedOne received) {
        ResourceId queue = locatedQueue.id();
        PayloadRecord payload = Payloads.open(received.payload(), cipher);
        Message.Builder message = Message.newBuilder()
                .setMessageId(id(queue, received))
                .setReceiptHandle(receipts.seal(queue, received.sequence(), received.lease()))
                .setMd5OfBody(Digests.hex(payload.getBodyMd5().toByteArray()))
                .setBodyBytes(payload.getBody());
        MessageOrigin.firstOf(received.origin(), received.movedAs())
                .ifPresent(first -> message.setFirstMessageId(ids.of(first.queue(), first.sequence())));
        system.write(received, payload, locatedQueue, addresses, ids, message);
        system.writeCopyTerms(received, clockMillis, message);
        if (!filter.isNone() && payload.getAttributesCount() > 0) {
            writeAttributes(payload.getAttributesList(), message);
        }
        DeadLetterDetails.of(received.origin()).ifPresent(message::setDeadLetter);
        return message.build();
    }

    /** The digest covers the returned attributes, not all that were sent. */
    private void writeAttributes(List<AttributeRecord> records, Message.Builder message) {
        List<UserAttribute> shown = new ArrayList<>(records.size());
        for (AttributeRecord record : records) {
            if (filter.wants(record.getName()) && !record.getName().equals(ReservedAttributes.IDEMPOTENCY_KEY)) {
                shown.add(Payloads.attribute(record));
                message.putMessageAttributes(record.getName(), value(record));
            }
        }
        if (!shown.isEmpty()) {
            message.setMd5OfMessageAttributes(digests.ofAttributes(shown));
        }
    }

    private static MessageAttributeValue value(AttributeRecord record) {
        MessageAttributeValue.Builder value = MessageAttributeValue.newBuilder().setDataType(record.getDataType());
        ByteString bytes = record.getValue();
        return (record.getBinary() ? value.setBinaryValue(bytes) : value.setStringValueBytes(bytes)).build();
    }
}
