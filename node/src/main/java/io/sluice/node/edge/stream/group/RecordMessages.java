package io.sluice.node.edge.stream.group;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.edge.encryption.PayloadCipher;
import io.sluice.node.edge.resource.Digests;
import io.sluice.node.edge.resource.MessageText;
import io.sluice.node.edge.resource.Names;
import io.sluice.node.edge.resource.Payloads;
import io.sluice.node.edge.resource.UserAttribute;
import io.sluice.node.edge.stream.shard.SequenceNumber;
import io.sluice.node.edge.stream.shard.ShardIds;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.Pipe;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes messages for one queue out of the records of one stream. */
public record RecordMessages(ResourceName stream, String queue, PayloadCipher cipher) {
    private static final int BODY_BYTES_MAX = 1 << 20;
    private static final int REASON_CHARS_MAX = 1_024;
    private static final Pattern GROUP_ID = Pattern.compile("[!-~]{1,128}");
    private static final Digests DIGESTS = new Digests();

    /** {@code failure} is empty unless it is a dead letter. */
    public DeliveryItem item(ShardRecord record, String failure) {
        return item(record, failure, "");
    }

    /** For the user record at this index of an aggregate. */
    public DeliveryItem userItem(ShardRecord record, int index, Pipe.Cursor cursor) {
        DeliveryItem item = item(record, "", Integer.toString(index));
        return new DeliveryItem(cursor.firstItemOf(item.number()) + index, item.payload(), item.groupId());
    }

    private DeliveryItem item(ShardRecord record, String failure, String subSequence) {
        SequenceNumber sequence = SequenceNumber.of(record);
        ByteString data = record.getData();
        boolean fits = !data.isEmpty() && data.size() <= BODY_BYTES_MAX;
        String encoding;
        byte[] body;
        if (fits && data.isValidUtf8() && MessageText.isLegal(data.toStringUtf8())) {
            encoding = "text";
            body = data.toByteArray();
        } else if (fits && data.size() <= BODY_BYTES_MAX / 4 * 3) {
            encoding = "base64";
            body = Base64.getEncoder().encode(data.toByteArray());
        } else {
            encoding = "reference";
            body = record.getSequenceNumberBytes().toByteArray();
        }
        List<UserAttribute> attributes = Stream.of(
                        attribute("Encoding", encoding),
                        attribute("FailureReason", failure),
                        attribute("PartitionKey", record.getPartitionKey()),
                        attribute("SequenceNumber", record.getSequenceNumber()),
                        attribute("ShardId", ShardIds.of(sequence.shard())),
                        attribute("StreamName", stream.name()),
                        attribute("SubSequenceNumber", subSequence))
                .filter(attribute -> !attribute.value().isEmpty())
                .toList();
        String group = Names.isFifo(queue) ? groupId(record) : "";
        return new DeliveryItem(
                sequence.number(),
                cipher.encrypt(Payloads.encode(
                        body,
                        DIGESTS.ofBody(body),
                        attributes,
                        "",
                        stream.account(),
                        group,
                        group.isEmpty()
                                ? ""
                                : record.getSequenceNumber() + (subSequence.isEmpty() ? "" : "." + subSequence))),
                group);
    }

    static String shortened(String reason) {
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
