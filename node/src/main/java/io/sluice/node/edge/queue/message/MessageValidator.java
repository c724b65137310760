package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.ScheduleMessageRequest;
import io.sluice.api.v1.ScheduledAttribute;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.api.message.UserAttribute;
import io.sluice.node.edge.call.EmptyTexts;
import io.sluice.node.edge.queue.message.ExtendedQueues.Extensions;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.model.queue.Outgoing;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Validates messages that users send and encodes their payloads. The state machine checks the queue's own size limit.
 * The SenderId of a message is the sender's account.
 */
public final class MessageValidator {
    /** Maximum size of a message on any queue (AWS: 1 MiB). */
    static final int MESSAGE_BYTES_MAX = 1 << 20;

    private static final String ENTRY = "SendMessageBatchRequestEntry.";

    private final Digests digests;
    private final PayloadCipher cipher;

    public MessageValidator(Digests digests, PayloadCipher cipher) {
        this.cipher = cipher;
        this.digests = digests;
    }

    /**
     * The input of a single send, a batch entry or a schedule. {@code emptyIds} is the error for ids that were sent as
     * empty strings.
     */
    private record Given(
            String prefix,
            String senderId,
            String body,
            OptionalLong delaySeconds,
            Map<String, MessageAttributeValue> attributes,
            Map<String, MessageAttributeValue> systemAttributes,
            String deduplicationId,
            String groupId,
            boolean fifo,
            @Nullable ApiError emptyIds,
            SendOptions terms,
            int priority) {
        Given with(OptionalLong delay, SendOptions options, int otherPriority) {
            return new Given(
                    prefix,
                    senderId,
                    body,
                    delay,
                    attributes,
                    systemAttributes,
                    deduplicationId,
                    groupId,
                    fifo,
                    emptyIds,
                    options,
                    otherPriority);
        }
    }

    /** Validates a message that is sent by itself. */
    Validated<ValidatedMessage> of(
            String senderId, SendMessageRequest request, boolean fifo, Optional<Extensions> extensions) {
        OptionalLong delay =
                request.hasDelaySeconds() ? OptionalLong.of(request.getDelaySeconds()) : OptionalLong.empty();
        return draft(
                extensions,
                new Given(
                        "",
                        senderId,
                        request.getMessageBody(),
                        delay,
                        request.getMessageAttributesMap(),
                        request.getMessageSystemAttributesMap(),
                        request.getMessageDeduplicationId(),
                        request.getMessageGroupId(),
                        fifo,
                        IdValidator.emptyProblem(
                                EmptyTexts.isIn(request, SendMessageRequest.MESSAGE_GROUP_ID_FIELD_NUMBER),
                                EmptyTexts.isIn(request, SendMessageRequest.MESSAGE_DEDUPLICATION_ID_FIELD_NUMBER),
                                fifo),
                        SendOptions.of(request),
                        request.hasPriority() ? request.getPriority() : Limits.PRIORITY_DEFAULT));
    }

    /** Validates a message for a queue whose attributes are known. */
    public Validated<ValidatedMessage> of(
            String senderId, SendMessageRequest request, Map<String, String> settings, long nowMillis) {
        return of(senderId, request, QueueAttribute.FIFO_QUEUE.isTrueIn(settings), Extensions.of(settings, nowMillis));
    }

    /**
     * Validates a scheduled message. On a FIFO queue, the schedule's id becomes the message's deduplication id unless
     * the request has one.
     */
    public Validated<ValidatedMessage> of(
            String senderId, ScheduleMessageRequest request, String scheduleId, boolean fifo) {
        String given = request.getMessageDeduplicationId();
        return draft(new Given(
                "",
                senderId,
                request.getMessageBody(),
                OptionalLong.empty(),
                values(request.getMessageAttributesMap()),
                values(request.getMessageSystemAttributesMap()),
                fifo && given.isEmpty() ? scheduleId : given,
                request.getMessageGroupId(),
                fifo,
                null,
                SendOptions.of(request, scheduleId),
                request.hasPriority() ? request.getPriority() : Limits.PRIORITY_DEFAULT));
    }

    private static Map<String, MessageAttributeValue> values(Map<String, ScheduledAttribute> attributes) {
        Map<String, MessageAttributeValue> values = new LinkedHashMap<>();
        attributes.forEach((name, attribute) -> {
            MessageAttributeValue.Builder value =
                    MessageAttributeValue.newBuilder().setDataType(attribute.getDataType());
            if (attribute.hasStringValue()) {
                value.setStringValue(attribute.getStringValue());
            }
            if (attribute.hasBinaryValue()) {
                value.setBinaryValue(attribute.getBinaryValue());
            }
            values.put(name, value.build());
        });
        return values;
    }

    /** Validates a message of a batch; entries are numbered from 1. */
    public Validated<ValidatedMessage> of(
            String senderId, SendMessageBatchRequestEntry entry, int number, boolean fifo) {
        return of(senderId, entry, number, fifo, Optional.empty());
    }

    Validated<ValidatedMessage> of(
            String senderId,
            SendMessageBatchRequestEntry entry,
            int number,
            boolean fifo,
            Optional<Extensions> extensions) {
        OptionalLong delay = entry.hasDelaySeconds() ? OptionalLong.of(entry.getDelaySeconds()) : OptionalLong.empty();
        return draft(
                extensions,
                new Given(
                        ENTRY + number + ".",
                        senderId,
                        entry.getMessageBody(),
                        delay,
                        entry.getMessageAttributesMap(),
                        CopyTerms.others(entry),
                        entry.getMessageDeduplicationId(),
                        entry.getMessageGroupId(),
                        fifo,
                        IdValidator.emptyProblem(
                                EmptyTexts.isIn(entry, SendMessageBatchRequestEntry.MESSAGE_GROUP_ID_FIELD_NUMBER),
                                EmptyTexts.isIn(
                                        entry, SendMessageBatchRequestEntry.MESSAGE_DEDUPLICATION_ID_FIELD_NUMBER),
                                fifo),
                        SendOptions.of(entry),
                        entry.hasPriority() ? entry.getPriority() : Limits.PRIORITY_DEFAULT));
    }

    private Validated<ValidatedMessage> draft(Optional<Extensions> extensions, Given given) {
        if (extensions.isPresent()) {
            return ExtensionAttributes.read(given.attributes()).then(asked -> extended(given, asked, extensions.get()));
        }
        // A copy keeps all attributes of its original.
        ApiError error = given.terms().linkCopy() ? null : ExtensionAttributes.withoutEffect(given.attributes());
        return error == null ? draft(given) : Validated.bad(error);
    }

    private Validated<ValidatedMessage> extended(Given given, ExtensionAttributes asked, Extensions queue) {
        long delaySeconds = given.delaySeconds().orElse(0);
        // A received message that is sent again with a delay still has its old time, and so has a copy.
        OptionalLong deliverAtMillis = asked.deliverAtMillis().stream()
                .filter(_ -> !given.terms().linkCopy())
                .filter(millis -> delaySeconds == 0 || millis > queue.nowMillis())
                .findAny();
        if ((deliverAtMillis.isPresent() && delaySeconds != 0)
                || (asked.priority().isPresent() && given.priority() != Limits.PRIORITY_DEFAULT)
                || given.terms().overlaps(asked)) {
            return Validated.bad(QueueErrors.invalid(
                    "A delay, priority, idempotency key or time to live is given both as a parameter and as a message"
                            + " attribute."));
        }
        boolean longDelay = ExtensionAttributes.needsSchedule(delaySeconds, given.fifo());
        OptionalLong dueMillis = longDelay
                ? OptionalLong.of(queue.nowMillis() + TimeUnit.SECONDS.toMillis(delaySeconds))
                : deliverAtMillis;
        Given message = given.with(
                longDelay ? OptionalLong.empty() : given.delaySeconds(),
                given.terms().with(asked, longDelay ? "in " + delaySeconds : ""),
                asked.priority().orElse(given.priority()));
        ApiError error = problem(message);
        if (error == null
                && dueMillis.isPresent()
                && given.fifo()
                && given.deduplicationId().isEmpty()
                && !queue.contentBasedDeduplication()) {
            error = QueueErrors.deduplication();
        }
        return error != null
                ? Validated.bad(error)
                : UserAttributes.check(
                                given.attributes(),
                                ExtensionAttributes.counted(given.attributes()),
                                given.terms().linkCopy())
                        .then(attributes -> seal(message, attributes, dueMillis));
    }

    private Validated<ValidatedMessage> draft(Given given) {
        ApiError error = problem(given);
        if (error != null) {
            return Validated.bad(error);
        }
        // The original of a copy may come from a queue with extensions.
        boolean copy = given.terms().linkCopy();
        int counted = copy
                ? ExtensionAttributes.counted(given.attributes())
                : given.attributes().size();
        return UserAttributes.check(given.attributes(), counted, copy)
                .then(attributes -> seal(given, attributes, OptionalLong.empty()));
    }

    private static @Nullable ApiError problem(Given given) {
        if (given.body().isEmpty()) {
            return QueueErrors.missing(given.prefix() + "MessageBody");
        }
        if (given.fifo() && given.groupId().isEmpty()) {
            return QueueErrors.missing("MessageGroupId");
        }
        ApiError error = given.emptyIds();
        if (error == null) {
            error = IdValidator.problem(given.groupId());
        }
        if (error == null) {
            error = IdValidator.deduplicationProblem(given.deduplicationId());
        }
        if (error == null && !given.fifo() && !given.deduplicationId().isEmpty()) {
            error = QueueErrors.deduplicationOnStandard();
        }
        if (error == null && given.delaySeconds().isPresent()) {
            error = delayProblem(given.delaySeconds().getAsLong(), given.fifo());
        }
        if (error == null) {
            error = given.terms().problem();
        }
        if (error == null && (given.priority() < 0 || given.priority() > Limits.PRIORITY_MAX)) {
            error = QueueErrors.value(
                    given.priority(), "Priority", "Must be between 0 and " + Limits.PRIORITY_MAX + ", if provided.");
        }
        if (error == null && given.fifo() && given.priority() != Limits.PRIORITY_DEFAULT) {
            error = QueueErrors.noPriorities();
        }
        return error == null ? TraceHeader.problem(given.systemAttributes()) : error;
    }

    /** On a FIFO queue only the queue itself can set a delay; 0 is accepted and ignored (AWS-validated behaviour). */
    private static @Nullable ApiError delayProblem(long seconds, boolean fifo) {
        ApiError error = MessageParameters.delay(seconds);
        return error == null && fifo && seconds > 0 ? QueueErrors.notForThisType(seconds, "DelaySeconds") : error;
    }

    private Validated<ValidatedMessage> seal(Given given, List<UserAttribute> attributes, OptionalLong dueMillis) {
        if (!MessageText.isLegal(given.body())) {
            return Validated.bad(QueueErrors.characters());
        }
        byte[] body = given.body().getBytes(StandardCharsets.UTF_8);
        List<UserAttribute> kept = withoutKey(attributes, given);
        long sizeBytes = (long) body.length + UserAttribute.sizeBytes(kept);
        if (sizeBytes > MESSAGE_BYTES_MAX) {
            String limit = Integer.toString(MESSAGE_BYTES_MAX);
            return Validated.bad(
                    given.prefix().isEmpty() ? QueueErrors.tooLong(limit) : QueueErrors.entryTooLong(limit));
        }
        byte[] bodyMd5 = digests.ofBody(body);
        String trace = TraceHeader.of(given.systemAttributes());
        // Computed for every FIFO message without an id; the queue decides whether content-based deduplication is
        // enabled.
        boolean byContent = given.fifo() && given.deduplicationId().isEmpty();
        String deduplicationId = byContent ? digests.deduplicationId(body) : given.deduplicationId();
        Bytes payload = cipher.encrypt(Payloads.encode(
                body, bodyMd5, UserAttributes.stored(kept), trace, given.senderId(), given.groupId(), deduplicationId));
        OptionalLong delayMillis = given.delaySeconds().isPresent() && !given.fifo()
                ? OptionalLong.of(given.delaySeconds().getAsLong() * 1000)
                : OptionalLong.empty();
        SendOptions terms = given.terms();
        Optional<IdempotencyKey> key = Optional.empty();
        if (!terms.key().isEmpty()) {
            String comparedId = terms.comparedDeduplicationId(given.deduplicationId());
            Bytes content =
                    Payloads.encode(body, bodyMd5, compared(attributes, given), "", "", given.groupId(), comparedId);
            key = terms.sealed(content, delayMillis, given.priority(), digests);
        }
        Outgoing outgoing = new Outgoing(
                payload,
                (int) sizeBytes,
                delayMillis,
                given.groupId(),
                given.fifo() ? deduplicationId : "",
                byContent,
                terms.ttlMillis(),
                key,
                given.priority());
        return Validated.good(new ValidatedMessage(
                outgoing,
                Digests.hex(bodyMd5),
                attributes.isEmpty() ? "" : digests.ofAttributes(attributes),
                trace.isEmpty() ? "" : digests.ofAttributes(TraceHeader.asAttributes(given.systemAttributes())),
                dueMillis));
    }

    private static List<UserAttribute> withoutKey(List<UserAttribute> attributes, Given given) {
        return given.terms().keyFromAttribute()
                ? attributes.stream()
                        .filter(attribute -> !attribute.name().equals(ReservedAttributes.IDEMPOTENCY_KEY))
                        .toList()
                : attributes;
    }

    /** What must be the same when a key is used again. Instrumented SDKs give each attempt a new trace context. */
    private static List<UserAttribute> compared(List<UserAttribute> attributes, Given given) {
        return given.terms().keyFromAttribute()
                ? attributes.stream()
                        .filter(attribute -> !ExtensionAttributes.isTraceContext(attribute.name()))
                        .toList()
                : attributes;
    }
}
