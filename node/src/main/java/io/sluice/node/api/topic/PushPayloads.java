package io.sluice.node.api.topic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.record.v1.PayloadRecord;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns a message into what a push platform wants. */
public final class PushPayloads {
    private static final int BYTES_MAX = 4096;
    private static final int VOIP_BYTES_MAX = 5120;

    /** Where version 1 of FCM's API has the members of the legacy form. */
    private static final Map<String, String> LEGACY = new TreeMap<>(Map.ofEntries(
            Map.entry("/notification/title", "/notification/title"),
            Map.entry("/notification/body", "/notification/body"),
            Map.entry("/notification/image", "/notification/image"),
            Map.entry("/notification/android_channel_id", "/android/notification/channel_id"),
            Map.entry("/notification/subtitle", "/apns/payload/aps/alert/subtitle"),
            Map.entry("/notification/title_loc_key", "/apns/payload/aps/alert/title-loc-key"),
            Map.entry("/notification/title_loc_args", "/apns/payload/aps/alert/title-loc-args"),
            Map.entry("/notification/body_loc_key", "/apns/payload/aps/alert/loc-key"),
            Map.entry("/notification/body_loc_args", "/apns/payload/aps/alert/loc-args"),
            Map.entry("/notification/badge", "/apns/payload/aps/badge"),
            Map.entry("/content_available", "/apns/payload/aps/content-available"),
            Map.entry("/mutable_content", "/apns/payload/aps/mutable-content"),
            Map.entry("/priority", "/android/priority"),
            Map.entry("/collapse_key", "/android/collapse_key"),
            Map.entry("/restricted_package_name", "/android/restricted_package_name"),
            Map.entry("/dry_run", "/" + Push.VALIDATE_ONLY)));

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

    /** FCM counts only what one device gets, so its options for each kind of device are left out. */
    public static boolean fits(String platform, ObjectNode payload) {
        String counted = Push.isApple(platform)
                ? payload.toString()
                : platform.equals("GCM") ? payload.path("data").toString() + payload.path("notification") : "";
        return counted.getBytes(StandardCharsets.UTF_8).length
                <= (platform.contains("VOIP") ? VOIP_BYTES_MAX : BYTES_MAX);
    }

    /** Takes fcmV1Message as it is, and translates the legacy form. */
    private static ObjectNode forFirebase(ObjectNode given) {
        if (given.path("fcmV1Message").path("message") instanceof ObjectNode message) {
            boolean trial = given.at("/fcmV1Message/validate_only").asBoolean()
                    || given.at("/fcmV1Message/validateOnly").asBoolean();
            return trial ? message.put(Push.VALIDATE_ONLY, true) : message;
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
            if (member.getKey().matches("icon|color|sound|tag|click_action|(title|body)_loc_(key|args)")) {
                put(message, "/android/notification/" + member.getKey(), member.getValue());
            }
        }
        LEGACY.forEach((from, to) -> put(message, to, given.at(from)));
        if (given.has("time_to_live")) {
            message.withObject("/android").put("ttl", given.path("time_to_live").asLong() + "s");
        }
        return message;
    }

    /** The legacy form has some lists as JSON in a text, and Apple's numbers as texts or booleans. */
    private static void put(ObjectNode message, String pointer, JsonNode value) {
        if (value.isMissingNode()) {
            return;
        }
        ObjectNode parent = message.withObject(pointer.substring(0, pointer.lastIndexOf('/')));
        String name = pointer.substring(pointer.lastIndexOf('/') + 1);
        if (name.matches("badge|content-available|mutable-content")) {
            parent.put(name, value.asInt());
        } else {
            parent.set(
                    name,
                    name.endsWith("args") && JsonObjects.parseValue(value.asText()) instanceof ArrayNode list
                            ? list
                            : value);
        }
    }
}
