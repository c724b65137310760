package io.sluice.node.api.topic;

import io.sluice.api.v1.PublishBatchRequestEntry;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.message.UserAttribute;
import io.sluice.node.api.resource.Names;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.Publication;
import io.sluice.record.v1.NotificationRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** Validates and encodes the messages that are published. */
public final class Publications {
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
        return encode(entry, false, sender, "", "", key);
    }

    private Publication encode(
            PublishBatchRequestEntry entry, boolean fifo, String sender, String path, String trace, String key) {
        TopicErrors.require(!entry.getMessage().isEmpty(), "Empty message");
        List<UserAttribute> attributes = PublishedAttributes.check(entry.getMessageAttributesMap(), path);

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
                cipher.encrypt(payload), whole.length + UserAttribute.sizeBytes(attributes), group, id, byContent);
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
