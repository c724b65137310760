package io.sluice.node.api.message;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.sluice.record.v1.AttributeRecord;
import io.sluice.record.v1.NotificationRecord;
import io.sluice.record.v1.PayloadRecord;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;

/**
 * Shows a message of a topic as its subscription asked for it. The JSON envelope names the subscription, so it is made
 * when the message is read and not when it is delivered.
 */
public final class Notifications {
    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final Digests DIGESTS = new Digests();

    private Notifications() {}

    public static String timestamp(long millis) {
        return TIMESTAMP.format(Instant.ofEpochMilli(millis));
    }

    static PayloadRecord asReceived(PayloadRecord stored) {
        NotificationRecord notification = stored.getNotification();
        PayloadRecord.Builder shown = stored.toBuilder().clearNotification().clearAttributes();
        if (notification.getUngrouped()) {
            shown.clearGroupId().clearDeduplicationId();
        }
        if (notification.getUnsubscribeUrl().isEmpty()) {
            stored.getAttributesList().forEach(attribute -> shown.addAttributes(normalized(attribute)));
            return shown.build();
        }
        byte[] body = envelope(stored, notification).getBytes(StandardCharsets.UTF_8);
        return shown.setBody(UnsafeByteOperations.unsafeWrap(body))
                .setBodyMd5(ByteString.copyFrom(DIGESTS.ofBody(body)))
                .build();
    }

    private static AttributeRecord normalized(AttributeRecord attribute) {
        if (!UserAttribute.isOf("Number", attribute.getDataType())) {
            return attribute;
        }
        BigDecimal number = new BigDecimal(attribute.getValue().toStringUtf8()).stripTrailingZeros();
        return attribute.toBuilder()
                .setValue(ByteString.copyFromUtf8(number.toPlainString()))
                .build();
    }

    /** A JSON object of texts, laid out as SNS does it. */
    public static String json(Map<String, String> fields) {
        StringBuilder json = new StringBuilder();
        fields.forEach((name, value) -> field(json, name, value));
        return "{" + json.substring(1) + "\n}";
    }

    /** Keys, order and white space are those of AWS. */
    private static String envelope(PayloadRecord payload, NotificationRecord notification) {
        StringBuilder json = new StringBuilder("{\n  \"Type\" : \"Notification\"");
        field(json, "MessageId", notification.getMessageId());
        if (!notification.getSequenceNumber().isEmpty()) {
            field(json, "SequenceNumber", notification.getSequenceNumber());
        }
        field(json, "TopicArn", notification.getTopicArn());
        if (!notification.getSubject().isEmpty()) {
            field(json, "Subject", notification.getSubject());
        }
        field(json, "Message", payload.getBody().toStringUtf8());
        field(json, "Timestamp", timestamp(notification.getMillis()));
        if (!notification.getSignatureVersion().isEmpty()) {
            field(json, "SignatureVersion", notification.getSignatureVersion());
            field(json, "Signature", base64(notification.getSignature()));
            field(json, "SigningCertURL", notification.getCertificateUrl());
        }
        field(json, "UnsubscribeURL", notification.getUnsubscribeUrl());
        if (notification.getReplayed()) {
            field(json, "Replayed", "true");
        }
        String separator = ",\n  \"MessageAttributes\" : {\n    ";
        for (AttributeRecord attribute : payload.getAttributesList()) {
            ByteString value = attribute.getValue();
            quote(json.append(separator), attribute.getName());
            quote(json.append(" : {\"Type\":"), attribute.getDataType());
            quote(json.append(",\"Value\":"), attribute.getBinary() ? base64(value) : value.toStringUtf8());
            json.append('}');
            separator = ",\n    ";
        }
        return json.append(payload.getAttributesCount() > 0 ? "\n  }\n}" : "\n}")
                .toString();
    }

    private static void field(StringBuilder json, String name, String value) {
        quote(json.append(",\n  \"").append(name).append("\" : "), value);
    }

    private static void quote(StringBuilder json, String text) {
        json.append('"')
                .append(JsonStringEncoder.getInstance().quoteAsString(text))
                .append('"');
    }

    private static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
