package io.sluice.node.api.topic;

import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.PublishBatchRequestEntry;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.api.message.UserAttribute;
import io.sluice.node.api.resource.Names;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.Publication;
import io.sluice.record.v1.NotificationRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Validates and encodes the messages that are published. */
public final class Publications {
    /** Leaves room in a command for what a delivery adds. Only thousands of tiny attributes reach it. */
    public static final int ENCODED_BYTES_MAX = TopicAttributes.SIZE_BYTES_MAX + 64 * 1024;

    private static final Pattern SUBJECT = Pattern.compile("[\\t\\P{Cc}]{1,100}");
    private static final Pattern TRACE = Pattern.compile("[ -~]{1,1024}");
    private static final String ID_RULE =
            " parameter can only include alphanumeric and punctuation characters. 1 to 128 in length";

    private final Digests digests = new Digests();
    private final PayloadCipher cipher;

    public Publications(PayloadCipher cipher) {
        this.cipher = cipher;
    }

    public static boolean hasValidSubject(PublishBatchRequestEntry entry) {
        String subject = entry.getSubject();
        return !entry.hasSubject()
                || (!subject.isBlank() && SUBJECT.matcher(subject).matches() && MessageText.isLegal(subject));
    }

    /** Does not check subject and size; {@code path} names the batch entry in errors. */
    public Publication of(PublishBatchRequestEntry entry, boolean fifo, String sender, String path, String trace) {
        return encode(entry, fifo, sender, path, TRACE.matcher(trace).matches() ? trace : "", MessageStructure.DEFAULT);
    }

    /** For one phone or device. A structured message needs only the text with this key. */
    public Publication ofDirect(PublishBatchRequestEntry entry, String sender, String key) {
        TopicErrors.require(keyName(entry).isEmpty(), "IdempotencyKey Reason: only a publish to a topic can have one");
        return encode(entry, false, sender, "", "", key);
    }

    private Publication encode(
            PublishBatchRequestEntry entry, boolean fifo, String sender, String path, String trace, String key) {
        TopicErrors.require(!entry.getMessage().isEmpty(), "Empty message");
        List<UserAttribute> attributes = kept(PublishedAttributes.check(entry.getMessageAttributesMap(), path));

        boolean structured = entry.getMessageStructure().equals("json");
        TopicErrors.require(
                structured ? MessageStructure.check(entry.getMessage(), key) : MessageText.isLegal(entry.getMessage()),
                "Message Reason: it contains characters that a queue cannot carry");
        checkIds(entry, fifo);
        byte[] whole = entry.getMessage().getBytes(StandardCharsets.UTF_8);

        boolean byContent = fifo && entry.getMessageDeduplicationId().isEmpty();
        String id = byContent ? digests.deduplicationId(whole) : entry.getMessageDeduplicationId();
        String group = entry.getMessageGroupId();
        Bytes payload = Payloads.encode(whole, digests.ofBody(whole), attributes, trace, sender, group, id)
                .concat(Payloads.suffix(NotificationRecord.newBuilder()
                        .setSubject(entry.getSubject())
                        .setStructured(structured)
                        .build()));
        return new Publication(
                cipher.encrypt(payload),
                whole.length + UserAttribute.sizeBytes(attributes),
                group,
                id,
                byContent,
                idempotencyKey(entry, whole, attributes));
    }

    /** No subscriber gets the key, or publishing the message again would count as a repeat. */
    private static List<UserAttribute> kept(List<UserAttribute> attributes) {
        List<UserAttribute> kept = new ArrayList<>(attributes.size());
        for (UserAttribute attribute : attributes) {
            String name = attribute.name();
            if (!name.equals(ReservedAttributes.IDEMPOTENCY_KEY)) {
                if (ReservedAttributes.EXTENSIONS.contains(name)) {
                    throw new ApiFailure(
                            ErrorShape.INVALID_PARAMETER_VALUE,
                            "The message attribute " + name + " would have no effect in a publish."
                                    + " It needs a send to a queue with the attribute Extensions=true.");
                }
                kept.add(attribute);
            }
        }
        return kept;
    }

    private static String keyName(PublishBatchRequestEntry entry) {
        MessageAttributeValue attribute = entry.getMessageAttributesMap().get(ReservedAttributes.IDEMPOTENCY_KEY);
        if (attribute == null) {
            return entry.getIdempotencyKey();
        }
        TopicErrors.require(
                entry.getIdempotencyKey().isEmpty(),
                "IdempotencyKey Reason: it is given both as a parameter and as a message attribute");
        TopicErrors.require(
                !attribute.getStringValue().isEmpty(),
                "The message attribute " + ReservedAttributes.IDEMPOTENCY_KEY + " needs a StringValue");
        return attribute.getStringValue();
    }

    /** Its digest leaves out the sender and the trace context, which may differ in a repeat. */
    private Optional<Publication.Key> idempotencyKey(
            PublishBatchRequestEntry entry, byte[] body, List<UserAttribute> attributes) {
        String name = keyName(entry);
        OptionalLong windowMillis = entry.hasIdempotencyWindowSeconds()
                ? OptionalLong.of(entry.getIdempotencyWindowSeconds() * 1000L)
                : OptionalLong.empty();
        TopicErrors.require(
                windowMillis.isEmpty()
                        || (!name.isEmpty() && TopicAttributes.isKeyWindow(entry.getIdempotencyWindowSeconds())),
                "IdempotencyWindowSeconds Reason: " + TopicAttributes.WINDOW_RULE + ", and needs an idempotency key");
        if (name.isEmpty()) {
            return Optional.empty();
        }
        TopicErrors.require(Names.isId(name), "The IdempotencyKey" + ID_RULE);
        List<UserAttribute> compared = attributes.stream()
                .filter(attribute -> !ReservedAttributes.TRACE_CONTEXT.contains(attribute.name()))
                .toList();
        Bytes others = Payloads.encode(
                new byte[0],
                new byte[0],
                compared,
                "",
                "",
                entry.getMessageGroupId(),
                entry.getMessageDeduplicationId());
        byte[] content = digests.ofContent(
                body,
                others.array(),
                entry.getSubjectBytes().toByteArray(),
                entry.getMessageStructureBytes().toByteArray());
        return Optional.of(new Publication.Key(name, windowMillis, new Bytes(content)));
    }

    private static void checkIds(PublishBatchRequestEntry entry, boolean fifo) {
        TopicErrors.require(
                !fifo || !entry.getMessageGroupId().isEmpty(),
                "The MessageGroupId parameter is required for FIFO topics");
        TopicErrors.require(
                fifo || entry.getMessageDeduplicationId().isEmpty(),
                "MessageDeduplicationId Reason: The request includes MessageDeduplicationId parameter"
                        + " that is not valid for this topic type");
        TopicErrors.require(Names.isId(entry.getMessageGroupId()), "The MessageGroupId" + ID_RULE);
        TopicErrors.require(Names.isId(entry.getMessageDeduplicationId()), "The MessageDeduplicationId" + ID_RULE);
    }

    /** Twenty digits without a leading zero, so that texts and numbers have the same order. */
    public static String sequenceNumber(boolean fifo, MessageIds ids, ResourceId topic, long number) {
        return fifo ? "1" + ids.sequenceNumber(topic, number).substring(1) : "";
    }
}
