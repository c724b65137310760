package io.sluice.node.api.stream;

import com.google.common.math.IntMath;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.message.UserAttribute;
import io.sluice.node.api.resource.Names;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceName;
import java.math.RoundingMode;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes messages for one queue out of the records of one stream. They hold all data, because they can outlive it.
 *
 * @param splits false before {@link Format#RECORDS_IN_PARTS}: a record that fits no message is then only referred to
 */
public record RecordMessages(ResourceName stream, String queue, PayloadCipher cipher, boolean splits) {
    private static final int BODY_BYTES_MAX = 1 << 20;

    /** With its attributes, a part is no larger than SQS allows. */
    private static final int PART_BYTES = 1_000_000;

    private static final int REASON_CHARS_MAX = 1_024;
    private static final Pattern GROUP_ID = Pattern.compile("[!-~]{1,128}");
    private static final Digests DIGESTS = new Digests();

    /** How many messages a record becomes. */
    public int partsOf(ShardRecord record) {
        return !splits || record.getData().size() <= BODY_BYTES_MAX
                ? 1
                : IntMath.divide(record.getData().size(), PART_BYTES, RoundingMode.CEILING);
    }

    /** The messages for a record, in their order. All have the record's number. */
    public List<DeliveryItem> items(ShardRecord record) {
        return items(record, "", "");
    }

    /** For the user record at this index of an aggregate. */
    public List<DeliveryItem> userItems(ShardRecord record, int index) {
        return items(record, "", Integer.toString(index));
    }

    public List<DeliveryItem> deadLetters(ShardRecord record, String failure) {
        return items(record, failure, "");
    }

    private List<DeliveryItem> items(ShardRecord record, String failure, String subSequence) {
        return contents(record).stream()
                .map(content -> item(record, content, failure, subSequence))
                .toList();
    }

    /**
     * What one message has of a record's data.
     *
     * @param attached the data that the body cannot hold
     * @param part such as "2/3"; empty if this is the only one
     */
    private record Content(String encoding, ByteString body, ByteString attached, String part) {
        static Content inBody(String encoding, ByteString body) {
            return new Content(encoding, body, ByteString.EMPTY, "");
        }

        static Content attached(ShardRecord record, ByteString data, String part) {
            return new Content("reference", record.getSequenceNumberBytes(), data, part);
        }
    }

    private List<Content> contents(ShardRecord record) {
        ByteString data = record.getData();
        int parts = partsOf(record);
        if (parts > 1) {
            return IntStream.range(0, parts)
                    .mapToObj(part -> Content.attached(
                            record,
                            data.substring(part * PART_BYTES, Math.min(data.size(), (part + 1) * PART_BYTES)),
                            (part + 1) + "/" + parts))
                    .toList();
        }
        if (data.isEmpty() || data.size() > BODY_BYTES_MAX) {
            return List.of(Content.attached(record, ByteString.EMPTY, ""));
        }
        if (data.isValidUtf8() && MessageText.isLegal(data.toStringUtf8())) {
            return List.of(Content.inBody("text", data));
        }
        return List.of(
                data.size() <= BODY_BYTES_MAX / 4 * 3
                        ? Content.inBody(
                                "base64",
                                ByteString.copyFrom(Base64.getEncoder().encode(data.toByteArray())))
                        : Content.attached(record, data, ""));
    }

    private DeliveryItem item(ShardRecord record, Content content, String failure, String subSequence) {
        SequenceNumber sequence = SequenceNumber.of(record);
        List<UserAttribute> attributes = Stream.of(
                        new UserAttribute("Data", "Binary", content.attached(), true),
                        attribute("Encoding", content.encoding()),
                        attribute("FailureReason", failure),
                        attribute("Part", content.part()),
                        attribute("PartitionKey", record.getPartitionKey()),
                        attribute("SequenceNumber", record.getSequenceNumber()),
                        attribute("ShardId", ShardIds.of(sequence.shard())),
                        attribute("StreamName", stream.name()),
                        attribute("SubSequenceNumber", subSequence))
                .filter(attribute -> !attribute.value().isEmpty())
                .toList();
        String group = Names.isFifo(queue) ? groupId(record) : "";
        String deduplicationId = Stream.of(record.getSequenceNumber(), subSequence, content.part())
                .filter(text -> !group.isEmpty() && !text.isEmpty())
                .collect(Collectors.joining("."));
        byte[] body = content.body().toByteArray();
        return new DeliveryItem(
                sequence.number(),
                cipher.encrypt(Payloads.encode(
                        body, DIGESTS.ofBody(body), attributes, "", stream.account(), group, deduplicationId)),
                group);
    }

    public static String shortened(String reason) {
        return reason.codePoints()
                .limit(REASON_CHARS_MAX)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    private static String groupId(ShardRecord record) {
        return GROUP_ID.matcher(record.getPartitionKey()).matches()
                ? record.getPartitionKey()
                : DIGESTS.deduplicationId(record.getPartitionKeyBytes().toByteArray());
    }

    /** Binary if SQS does not allow its characters. */
    private static UserAttribute attribute(String name, String value) {
        boolean binary = !MessageText.isLegal(value);
        return new UserAttribute(name, binary ? "Binary" : "String", ByteString.copyFromUtf8(value), binary);
    }
}
