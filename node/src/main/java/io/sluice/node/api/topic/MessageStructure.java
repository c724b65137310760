package io.sluice.node.api.topic;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.MessageText;
import io.sluice.record.v1.PayloadRecord;
import java.nio.charset.StandardCharsets;

/** Messages that are a JSON object with a text for each protocol or push platform. */
public final class MessageStructure {
    public static final String DEFAULT = "default";
    private static final Digests DIGESTS = new Digests();

    private MessageStructure() {}

    /** Throws unless the message is such an object with a text for the key; returns whether all its texts are legal. */
    static boolean check(String message, String key) {
        JsonNode texts = JsonObjects.parse(message)
                .orElseThrow(() -> TopicErrors.invalid("Message Structure - JSON message body failed to parse"));
        TopicErrors.require(
                isText(texts.path(DEFAULT)) || isText(own(texts, key)),
                "Message Structure - No default entry in JSON message body");
        return Streams.stream(texts).map(JsonNode::asText).allMatch(MessageText::isLegal);
    }

    public static String keyOf(String protocol, String endpoint) {
        return protocol.equals(PlatformArn.PROTOCOL) && !endpoint.isEmpty()
                ? PlatformArn.ofStored(endpoint).platform()
                : protocol;
    }

    /**
     * The payload with the text for one key as its body. It stays marked as structured only if the key had a text of
     * its own.
     */
    public static PayloadRecord resolve(PayloadRecord payload, String key) {
        if (!payload.getNotification().getStructured()) {
            return payload;
        }
        JsonNode texts = JsonObjects.parseValue(payload.getBody().toStringUtf8());
        JsonNode own = own(texts, key);
        byte[] body = (isText(own) ? own : texts.path(DEFAULT)).asText().getBytes(StandardCharsets.UTF_8);
        return payload.toBuilder()
                .setBody(ByteString.copyFrom(body))
                .setBodyMd5(ByteString.copyFrom(DIGESTS.ofBody(body)))
                .setNotification(payload.getNotification().toBuilder().setStructured(isText(own)))
                .build();
    }

    private static boolean isText(JsonNode node) {
        return node.isValueNode() && !node.isNull();
    }

    private static JsonNode own(JsonNode texts, String key) {
        return key.equals("GCM") && !texts.has(key) ? texts.path("FCM") : texts.path(key);
    }
}
