package io.sluice.node.edge.topic.delivery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.edge.out.Push;
import io.sluice.node.edge.resource.JsonObjects;
import io.sluice.record.v1.PayloadRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns a message into what a push platform wants. */
public final class PushPayloads {
    private PushPayloads() {}

    /** Wraps a plain text, or takes the platform's own JSON; empty if that is no object. */
    public static Optional<ObjectNode> of(String platform, PayloadRecord message) {
        String text = message.getBody().toStringUtf8();
        boolean apple = Push.isApple(platform);
        if (message.getNotification().getStructured() && (apple || platform.equals("GCM"))) {
            return JsonObjects.parse(text).map(given -> apple ? given : forFirebase(given));
        }
        ObjectNode wrapped = JsonNodeFactory.instance.objectNode();
        wrapped.putObject(apple ? "aps" : "data").put(apple ? "alert" : "default", text);
        return Optional.of(wrapped);
    }

    /** The headers that attributes such as AWS.SNS.MOBILE.APNS.PUSH_TYPE ask for. */
    static Map<String, String> appleHeaders(OutboundMessage message) {
        Map<String, String> headers = new HashMap<>();
        for (String name : List.of("PUSH_TYPE", "PRIORITY", "TOPIC", "COLLAPSE_ID")) {
            message.attribute("AWS.SNS.MOBILE.APNS." + name)
                    .filter(value -> value.matches("[!-~]{1,200}"))
                    .ifPresent(value ->
                            headers.put("apns-" + name.toLowerCase(Locale.ROOT).replace('_', '-'), value));
        }
        return headers;
    }

    /** Takes fcmV1Message as it is, and the common members of the legacy form. */
    private static ObjectNode forFirebase(ObjectNode given) {
        if (given.path("fcmV1Message").path("message") instanceof ObjectNode message) {
            return message;
        }
        ObjectNode message = JsonNodeFactory.instance.objectNode();
        given.path("data")
                .properties()
                .forEach(member -> message.withObject("/data")
                        .put(
                                member.getKey(),
                                member.getValue().isTextual()
                                        ? member.getValue().asText()
                                        : member.getValue().toString()));
        for (var member : given.path("notification").properties()) {
            if (member.getKey().matches("title|body|image")) {
                message.withObject("/notification").set(member.getKey(), member.getValue());
            } else if (member.getKey().matches("icon|color|sound|tag|click_action")) {
                message.withObject("/android/notification").set(member.getKey(), member.getValue());
            }
        }
        Stream.of("priority", "collapse_key")
                .filter(given::has)
                .forEach(name -> message.withObject("/android").set(name, given.get(name)));
        if (given.has("time_to_live")) {
            message.withObject("/android").put("ttl", given.path("time_to_live").asLong() + "s");
        }
        return message;
    }
}
