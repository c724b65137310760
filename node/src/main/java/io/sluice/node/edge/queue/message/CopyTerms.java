package io.sluice.node.edge.queue.message;

import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.model.queue.Outgoing;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The system attributes that a link or an import adds to an entry of a batch. None is stored with the message, and none
 * is part of the content that an idempotency key compares: the rest of a lifetime differs at each attempt.
 */
final class CopyTerms {
    private static final Map<String, Pattern> VALUES = Map.of(
            ReservedAttributes.COPY_KEY, Pattern.compile("[!-~]{1,128}"),
            ReservedAttributes.PRIORITY, Pattern.compile("[0-9]"),
            ReservedAttributes.MILLIS_TO_LIVE, Pattern.compile("[0-9]{1,15}"));

    private CopyTerms() {}

    /**
     * The queue that gets the copies.
     *
     * @param settings its attributes; may be empty unless an entry {@link #needsSettings}
     * @param formerKeys whether its tablet has the format for them
     */
    record Target(Map<String, String> settings, boolean fifo, boolean formerKeys) {
        boolean hasPriorities() {
            return !fifo
                    && (QueueAttribute.MESSAGE_PRIORITIES.isTrueIn(settings)
                            || QueueAttribute.EXTENSIONS.isTrueIn(settings));
        }

        long retentionMillis() {
            return QueueAttribute.MESSAGE_RETENTION_PERIOD.numberIn(settings) * 1_000;
        }
    }

    static boolean needsSettings(SendMessageBatchRequestEntry entry) {
        return entry.containsMessageSystemAttributes(ReservedAttributes.PRIORITY)
                || entry.containsMessageSystemAttributes(ReservedAttributes.MILLIS_TO_LIVE);
    }

    /** The other system attributes. */
    static Map<String, MessageAttributeValue> others(SendMessageBatchRequestEntry entry) {
        Map<String, MessageAttributeValue> all = entry.getMessageSystemAttributesMap();
        return all.isEmpty() ? all : Maps.filterKeys(all, name -> !VALUES.containsKey(name));
    }

    /** A queue takes as much of a priority and a lifetime as it can have, and refuses no copy for them. */
    static Validated<ValidatedMessage> apply(
            SendMessageBatchRequestEntry entry, ValidatedMessage message, Target target) {
        if (entry.getMessageSystemAttributesCount() == 0) {
            return Validated.good(message);
        }
        for (Map.Entry<String, Pattern> term : VALUES.entrySet()) {
            if (!text(entry, term.getKey()).stream().allMatch(term.getValue().asMatchPredicate())) {
                return Validated.bad(QueueErrors.invalid(
                        "The value of the system attribute " + term.getKey() + " must match " + term.getValue() + "."));
            }
        }
        Outgoing plain = message.outgoing();
        // A backlog can hold one deduplication id twice. The payload keeps it, and the queue compares the key instead.
        Optional<String> comparedId = text(entry, ReservedAttributes.COPY_KEY)
                .filter(_ -> target.fifo() && plain.key().isPresent());
        Outgoing copy = new Outgoing(
                plain.payload(),
                plain.sizeBytes(),
                plain.delayMillis(),
                plain.groupId(),
                comparedId.orElse(plain.deduplicationId()),
                plain.byContent() && comparedId.isEmpty(),
                text(entry, ReservedAttributes.MILLIS_TO_LIVE)
                        .map(Long::parseLong)
                        .map(millis -> millis == 0
                                ? OptionalLong.empty()
                                : OptionalLong.of(Math.min(millis, target.retentionMillis())))
                        .orElse(plain.ttlMillis()),
                plain.key()
                        .map(byId -> text(entry, ReservedAttributes.COPY_KEY)
                                .map(key -> key(key, byId, target))
                                .orElse(byId)),
                text(entry, ReservedAttributes.PRIORITY)
                        .map(given -> target.hasPriorities() ? Integer.parseInt(given) : Limits.PRIORITY_DEFAULT)
                        .orElse(plain.priority()));
        return Validated.good(new ValidatedMessage(
                copy, message.bodyMd5(), message.attributesMd5(), message.systemMd5(), message.dueMillis()));
    }

    /**
     * The links of release 0.4.0 use the id as the key, and their messages must not be stored again. So the id is
     * still looked up. While such a node may run, the id also stays the key, and the link's key is its content.
     * An import gives one key for both, which is looked up once.
     */
    private static IdempotencyKey key(String key, IdempotencyKey byId, Target target) {
        Bytes content = new Bytes(
                Hashing.sha256().hashString(key, StandardCharsets.US_ASCII).asBytes());
        return target.formerKeys() && !key.equals(byId.key())
                ? new IdempotencyKey(key, byId.windowMillis(), content, byId.key(), byId.content())
                : new IdempotencyKey(byId.key(), byId.windowMillis(), content);
    }

    private static Optional<String> text(SendMessageBatchRequestEntry entry, String name) {
        return Optional.ofNullable(entry.getMessageSystemAttributesMap().get(name))
                .map(MessageAttributeValue::getStringValue);
    }
}
