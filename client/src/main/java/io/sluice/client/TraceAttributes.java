package io.sluice.client;

import io.sluice.client.trace.TraceContext;
import java.util.HashMap;
import java.util.Map;

/** Adds the trace context of the calling thread to a message, unless that could make the message invalid. */
final class TraceAttributes {
    private static final int ATTRIBUTES_MAX = 10;

    /** Below the smallest default limit, which is that of topics. */
    private static final int BYTES_MAX = 250_000;

    private TraceAttributes() {}

    static OutgoingMessage addTo(OutgoingMessage message) {
        for (var field : missing(message.body(), message.attributes()).entrySet()) {
            message = message.withAttribute(field.getKey(), field.getValue());
        }
        return message;
    }

    static Map<String, MessageAttribute> attributesOf(TopicMessage message) {
        Map<String, MessageAttribute> all = new HashMap<>(message.attributes());
        all.putAll(missing(message.body(), message.attributes()));
        return all;
    }

    private static Map<String, MessageAttribute> missing(String body, Map<String, MessageAttribute> attributes) {
        Map<String, String> fields = TraceContext.current();
        if (fields.isEmpty()
                || attributes.containsKey("traceparent")
                || attributes.size() + fields.size() > ATTRIBUTES_MAX
                || new OutgoingMessage(body, null, attributes, Map.of(), "", "").sizeBytes() > BYTES_MAX) {
            return Map.of();
        }
        Map<String, MessageAttribute> missing = new HashMap<>();
        fields.forEach((name, value) -> missing.put(name, MessageAttribute.text(value)));
        return missing;
    }
}
