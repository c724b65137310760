package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.Message;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueReply.ReceivedOne;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Limits;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.record.v1.PayloadRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Selects the system attributes that a receive returns. Only messages of FIFO queues have a deduplication id and a
 * sequence number.
 */
final class SystemAttributes {
    private static final String ALL = "All";
    private static final String SENDER_ID = "SenderId";
    private static final String SENT_TIMESTAMP = "SentTimestamp";
    private static final String RECEIVE_COUNT = "ApproximateReceiveCount";
    private static final String FIRST_RECEIVE = "ApproximateFirstReceiveTimestamp";
    private static final String GROUP_ID = "MessageGroupId";
    private static final String DEAD_LETTER_SOURCE = "DeadLetterQueueSourceArn";
    private static final String DEDUPLICATION_ID = "MessageDeduplicationId";
    private static final String SEQUENCE_NUMBER = "SequenceNumber";
    private static final Set<String> KNOWN = Set.of(
            ALL,
            SENDER_ID,
            SENT_TIMESTAMP,
            RECEIVE_COUNT,
            FIRST_RECEIVE,
            GROUP_ID,
            TraceHeader.NAME,
            SEQUENCE_NUMBER,
            DEDUPLICATION_ID,
            DEAD_LETTER_SOURCE,
            ReservedAttributes.FIRST_MESSAGE_ID);

    private final boolean sender;
    private final boolean sent;
    private final boolean count;
    private final boolean first;
    private final boolean group;
    private final boolean trace;
    private final boolean deadLetterSource;
    private final boolean deduplication;
    private final boolean sequence;
    private final boolean copyTerms;
    private final boolean firstId;

    private SystemAttributes(Set<String> asked) {
        boolean every = asked.contains(ALL);
        this.sender = every || asked.contains(SENDER_ID);
        this.sent = every || asked.contains(SENT_TIMESTAMP);
        this.count = every || asked.contains(RECEIVE_COUNT);
        this.first = every || asked.contains(FIRST_RECEIVE);
        this.group = every || asked.contains(GROUP_ID);
        this.trace = every || asked.contains(TraceHeader.NAME);
        this.deadLetterSource = every || asked.contains(DEAD_LETTER_SOURCE);
        this.deduplication = every || asked.contains(DEDUPLICATION_ID);
        this.sequence = every || asked.contains(SEQUENCE_NUMBER);
        this.copyTerms = every;
        this.firstId = asked.contains(ReservedAttributes.FIRST_MESSAGE_ID);
    }

    /**
     * Validates the requested names.
     *
     * @param names the requested names
     * @param formerNames the names in the deprecated member {@code AttributeNames}, which also accepts queue attributes
     *     and returns nothing for them
     */
    static Validated<SystemAttributes> of(List<String> names, List<String> formerNames) {
        Set<String> asked = new HashSet<>();
        for (String name : names) {
            if (!KNOWN.contains(name)) {
                return Validated.bad(QueueErrors.unknownAttribute(name));
            }
            asked.add(name);
        }
        for (String name : formerNames) {
            if (!KNOWN.contains(name) && QueueAttribute.named(name).isEmpty()) {
                return Validated.bad(QueueErrors.unknownAttribute(name));
            }
            asked.add(name);
        }
        return Validated.good(new SystemAttributes(asked));
    }

    /** Adds the requested attributes that the message has. */
    void write(
            ReceivedOne received,
            PayloadRecord payload,
            LocatedResource queue,
            QueueAddresses addresses,
            MessageIds ids,
            Message.Builder message) {
        if (sender) {
            message.putAttributes(SENDER_ID, payload.getSenderId());
        }
        if (sent) {
            message.putAttributes(SENT_TIMESTAMP, Long.toString(received.sentMillis()));
        }
        if (count) {
            message.putAttributes(RECEIVE_COUNT, Long.toString(received.lease() - received.unseen()));
        }
        if (first) {
            message.putAttributes(FIRST_RECEIVE, Long.toString(received.firstReceivedMillis()));
        }
        if (group && !payload.getGroupId().isEmpty()) {
            message.putAttributes(GROUP_ID, payload.getGroupId());
        }
        if (trace && !payload.getTraceHeader().isEmpty()) {
            message.putAttributes(TraceHeader.NAME, payload.getTraceHeader());
        }
        if (deadLetterSource) {
            received.origin()
                    .filter(origin -> !origin.source().equals(MessageOrigin.NO_QUEUE))
                    .map(origin ->
                            new ResourceName(queue.name().kind(), queue.name().account(), origin.sourceName()))
                    .ifPresent(source -> message.putAttributes(DEAD_LETTER_SOURCE, addresses.arn(source)));
        }
        if (firstId) {
            message.putAttributes(
                    ReservedAttributes.FIRST_MESSAGE_ID,
                    message.getFirstMessageId().isEmpty() ? message.getMessageId() : message.getFirstMessageId());
        }
        boolean fifo = !payload.getDeduplicationId().isEmpty();
        if (deduplication && fifo) {
            message.putAttributes(
                    DEDUPLICATION_ID,
                    received.movedAs()
                            .filter(any -> queue.isFifo())
                            .map(former -> ids.of(former.queue(), former.sequence()))
                            .orElseGet(() -> deduplicationId(received, payload, message.getMessageId())));
        }
        if (sequence && fifo) {
            message.putAttributes(SEQUENCE_NUMBER, ids.sequenceNumber(queue.id(), received.sequence()));
        }
    }

    /** Adds the priority and the rest of the lifetime, if the message has them. A link passes them on. */
    void writeCopyTerms(ReceivedOne received, LongSupplier clockMillis, Message.Builder message) {
        if (copyTerms && received.priority() != Limits.PRIORITY_DEFAULT) {
            message.putAttributes(ReservedAttributes.PRIORITY, Integer.toString(received.priority()));
        }
        if (copyTerms && received.endMillis() != 0) {
            long millis = Math.max(1, received.endMillis() - clockMillis.getAsLong());
            message.putAttributes(ReservedAttributes.MILLIS_TO_LIVE, Long.toString(millis));
        }
    }

    /**
     * The deduplication id of a dead letter is its message id, as on AWS, because two dead letters may have had the
     * same deduplication id.
     */
    private static String deduplicationId(ReceivedOne received, PayloadRecord payload, String messageId) {
        return received.origin()
                .filter(origin -> !origin.source().equals(MessageOrigin.NO_QUEUE))
                .map(origin -> messageId)
                .orElseGet(payload::getDeduplicationId);
    }
}
