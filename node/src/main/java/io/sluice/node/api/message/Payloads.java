package io.sluice.node.api.message;

import com.google.protobuf.UnsafeByteOperations;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.model.Bytes;
import io.sluice.record.v1.AttributeRecord;
import io.sluice.record.v1.NotificationRecord;
import io.sluice.record.v1.PayloadRecord;
import java.io.IOException;
import java.util.List;

/**
 * Encodes the content of a message into the payload that log and disk store, and decodes it. The body is copied once
 * when encoding and not at all when decoding. Its MD5 is stored, so a receive computes no digest of the body.
 */
public final class Payloads {
    private Payloads() {}

    /** Encodes a payload, not yet encrypted. An empty string means that the value is absent. */
    public static Bytes encode(
            byte[] body,
            byte[] bodyMd5,
            List<UserAttribute> attributes,
            String traceHeader,
            String senderId,
            String groupId,
            String deduplicationId) {
        PayloadRecord.Builder record = PayloadRecord.newBuilder()
                .setBody(UnsafeByteOperations.unsafeWrap(body))
                .setBodyMd5(UnsafeByteOperations.unsafeWrap(bodyMd5))
                .setTraceHeader(traceHeader)
                .setSenderId(senderId)
                .setGroupId(groupId)
                .setDeduplicationId(deduplicationId);
        for (UserAttribute attribute : attributes) {
            record.addAttributes(AttributeRecord.newBuilder()
                    .setName(attribute.name())
                    .setDataType(attribute.dataType())
                    .setValue(attribute.value())
                    .setBinary(attribute.binary()));
        }
        return new Bytes(record.build().toByteArray());
    }

    /** Decodes a payload. The result refers to the payload's own bytes, which must not be modified. */
    public static PayloadRecord open(Bytes payload, PayloadCipher cipher) {
        PayloadRecord record = parse(payload, cipher);
        return record.getNotification().getTopicArn().isEmpty() ? record : Notifications.asReceived(record);
    }

    /** A payload as it is stored, without an envelope. */
    public static PayloadRecord parse(Bytes payload, PayloadCipher cipher) {
        try {
            return BytesCodec.parse(PayloadRecord.parser(), cipher.decrypt(payload));
        } catch (IOException e) {
            throw new UnreadableData("A stored message is damaged: " + e.getMessage());
        }
    }

    /** Converts a message attribute of a decoded payload. */
    public static UserAttribute attribute(AttributeRecord record) {
        return new UserAttribute(record.getName(), record.getDataType(), record.getValue(), record.getBinary());
    }

    /** Bytes that add these fields when they are appended to a payload. */
    public static Bytes suffix(NotificationRecord fields) {
        return fields.getSerializedSize() == 0
                ? Bytes.EMPTY
                : new Bytes(PayloadRecord.newBuilder()
                        .setNotification(fields)
                        .build()
                        .toByteArray());
    }
}
