package io.sluice.node.edge.output;

import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.queue.message.MessageValidator;
import io.sluice.node.edge.queue.message.ValidatedMessage;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.machine.queue.ledger.QueueSettings;
import io.sluice.node.machine.queue.ledger.SizeLimits;
import io.sluice.node.model.Limits;
import io.sluice.node.model.Output;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.state.queue.QueueSettingsRow;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** A queue as the target of outputs. */
final class QueueTarget implements OutputTarget {
    private final LocatedResource queue;
    private final Output.Target target;
    private final QueueSettings settings;
    private final MessageValidator validator;
    private final LongSupplier clockMillis;

    /** With the outputs that this node has accepted since it was read. Guarded by this. */
    private ResourceSize size;

    QueueTarget(
            LocatedResource queue,
            QueueReply.QueueDescribed found,
            MessageValidator validator,
            LongSupplier clockMillis) {
        this.queue = queue;
        this.target = Output.Target.of(queue.id(), queue.tablet(), queue.name());
        this.settings =
                new QueueSettings(new QueueSettingsRow(found.name(), found.attributes(), new TreeMap<>(), 0, 0));
        this.validator = validator;
        this.clockMillis = clockMillis;
        this.size = found.size();
    }

    @Override
    public Output accept(io.sluice.api.v1.Output given, String sender) {
        OutputTarget.require(!given.hasSubject(), "Only an output for a topic can have a subject.");
        OutputTarget.require(!given.containsMessageAttributes(ReservedAttributes.IDEMPOTENCY_KEY), NO_KEY);
        long nowMillis = clockMillis.getAsLong();
        ValidatedMessage checked = validator
                .of(sender, asSend(given), settings.row().attributes(), nowMillis)
                .orThrow();
        Outgoing message = checked.outgoing();
        OutputTarget.require(
                checked.dueMillis().orElse(0) <= nowMillis,
                "An output cannot be scheduled. Its delay is at most 900 seconds, and 0 for a FIFO queue.");
        Optional<Reply> refusal = settings.lacksDeduplicationId(message)
                ? Optional.of(new Reply.Rejected(RejectionCode.DEDUPLICATION_REQUIRED))
                : settings.refusal(message).or(() -> takeRoom(message));
        QueueRouting.expect(Reply.Done.class, refusal.orElse(Reply.Done.DONE), queue.name());
        return new Output(
                target,
                message.payload(),
                message.groupId(),
                message.deduplicationId(),
                message.delayMillis(),
                message.ttlMillis(),
                message.priority());
    }

    private synchronized Optional<Reply> takeRoom(Outgoing message) {
        Optional<Reply> full = SizeLimits.refusal(size);
        if (full.isEmpty()) {
            long bytes =
                    Math.max(Limits.MESSAGE_COUNTED_BYTES_MIN, message.payload().size());
            size = size.plus(ResourceSize.of(queue.id(), 1, bytes, Long.MAX_VALUE));
        }
        return full;
    }

    private static SendMessageRequest asSend(io.sluice.api.v1.Output given) {
        SendMessageRequest.Builder send = SendMessageRequest.newBuilder()
                .setMessageBody(given.getMessageBody())
                .putAllMessageAttributes(given.getMessageAttributesMap())
                .setMessageGroupId(given.getMessageGroupId())
                .setMessageDeduplicationId(given.getMessageDeduplicationId());
        if (!given.getTraceHeader().isEmpty()) {
            send.putMessageSystemAttributes(
                    "AWSTraceHeader",
                    MessageAttributeValue.newBuilder()
                            .setDataType("String")
                            .setStringValue(given.getTraceHeader())
                            .build());
        }
        if (given.hasDelaySeconds()) {
            send.setDelaySeconds(given.getDelaySeconds());
        }
        if (given.hasPriority()) {
            send.setPriority(given.getPriority());
        }
        if (given.hasTimeToLiveSeconds()) {
            send.setTimeToLiveSeconds(given.getTimeToLiveSeconds());
        }
        return send.build();
    }
}
