package io.sluice.node.api.topic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.util.List;
import java.util.Map;

/** Checks the delivery policies of topics and subscriptions, and combines them. */
public final class DeliveryPolicies {
    public static final String ATTRIBUTE = "DeliveryPolicy";
    public static final String RETRY = "healthyRetryPolicy";
    public static final String THROTTLE = "throttlePolicy";
    public static final String RATE = "maxReceivesPerSecond";
    public static final String REQUEST = "requestPolicy";
    public static final String CONTENT_TYPE = "headerContentType";

    private static final String SICKLY = "sicklyRetryPolicy";
    private static final List<String> PARTS = List.of(RETRY, SICKLY, THROTTLE, REQUEST);
    private static final String OVERRIDES = "disableSubscriptionOverrides";
    private static final int CHARS_MAX = 8192;
    private static final String CHARSET = "(; ?charset=[\\w-]{1,40})?";
    private static final String ENVELOPE_TYPES = "(application/json|text/plain)" + CHARSET;
    private static final String RAW_TYPES = "(text/(css|csv|html|plain|xml)|application/(json|octet-stream"
            + "|x-www-form-urlencoded|((atom|soap|xhtml)\\+)?xml))" + CHARSET;

    private DeliveryPolicies() {}

    /** Returns a topic's policy as it is stored. */
    static String ofTopic(String value) {
        if (value.isEmpty()) {
            return value;
        }
        ObjectNode policy = parse(value, "http");
        if (policy.has("http")) {
            ObjectNode http = PolicyObjects.of(
                    policy.get("http"),
                    ATTRIBUTE,
                    inTopic(RETRY),
                    inTopic(SICKLY),
                    inTopic(THROTTLE),
                    inTopic(REQUEST),
                    OVERRIDES);
            PARTS.forEach(part -> check(part, http.path(inTopic(part)), "http." + inTopic(part)));
            require(
                    http.path(inTopic(REQUEST)),
                    ENVELOPE_TYPES,
                    "http.defaultRequestPolicy: Content-Type set at the Topic DeliveryPolicy level can only"
                            + " be application/json or text/plain.");
            http.put(OVERRIDES, http.path(OVERRIDES).asBoolean());
            http.properties().removeIf(member -> member.getValue().isNull());
        }
        return policy.toString();
    }

    /** Returns a subscription's policy as it is stored, with all members. */
    public static String ofSubscription(String value) {
        if (value.isEmpty()) {
            return value;
        }
        ObjectNode given = parse(value, RETRY, SICKLY, THROTTLE, REQUEST, "guaranteed");
        ObjectNode stored = JsonNodeFactory.instance.objectNode();
        for (String part : PARTS) {
            check(part, given.path(part), part);
            stored.set(part, given.get(part));
        }
        require(given.path(REQUEST), RAW_TYPES, REQUEST + ": this Content-Type is not supported");
        return stored.put("guaranteed", given.path("guaranteed").asBoolean()).toString();
    }

    public static void checkContentType(String ofSubscription, boolean raw) {
        if (!raw) {
            require(
                    JsonObjects.parseValue(ofSubscription).path(REQUEST),
                    ENVELOPE_TYPES,
                    REQUEST + ": If RawMessageDelivery is disabled the Content-Type can only be set to"
                            + " application/json or text/plain.");
        }
    }

    static String effectiveOfTopic(String stored) {
        return JsonNodeFactory.instance
                .objectNode()
                .set("http", defaults(stored))
                .toString();
    }

    /** Each part is the subscription's if it has one and the topic allows that, and otherwise the topic's. */
    public static ObjectNode effective(TopicSettings topic, SubscriptionVersion subscription) {
        JsonNode defaults = defaults(topic.attribute(ATTRIBUTE));
        JsonNode own =
                JsonObjects.parseValue(defaults.path(OVERRIDES).asBoolean() ? "" : subscription.attribute(ATTRIBUTE));
        ObjectNode effective = JsonNodeFactory.instance.objectNode();
        PARTS.forEach(
                part -> effective.set(part, own.path(part).isEmpty() ? defaults.get(inTopic(part)) : own.get(part)));
        effective.set(RETRY, RetryPolicy.parse(effective.get(RETRY), RETRY).json());
        return effective.put("guaranteed", false);
    }

    private static ObjectNode defaults(String ofTopic) {
        ObjectNode http = JsonNodeFactory.instance.objectNode();
        http.set(inTopic(RETRY), RetryPolicy.HTTP.json());
        http.put(OVERRIDES, false).putObject(inTopic(REQUEST)).put(CONTENT_TYPE, "text/plain; charset=UTF-8");
        overlay(http, JsonObjects.parseValue(ofTopic).path("http"));
        return http;
    }

    private static void overlay(ObjectNode base, JsonNode given) {
        for (Map.Entry<String, JsonNode> member : given.properties()) {
            if (base.get(member.getKey()) instanceof ObjectNode inner) {
                overlay(inner, member.getValue());
            } else if (!member.getValue().isNull()) {
                base.set(member.getKey(), member.getValue());
            }
        }
    }

    private static void check(String part, JsonNode given, String path) {
        if (given.isMissingNode() || given.isNull()) {
            return;
        }
        switch (part) {
            case REQUEST -> PolicyObjects.of(given, ATTRIBUTE, CONTENT_TYPE);
            case THROTTLE -> {
                if (PolicyObjects.of(given, ATTRIBUTE, RATE).hasNonNull(RATE)) {
                    PolicyObjects.integer(given, ATTRIBUTE + ": " + path, RATE, 1, Integer.MAX_VALUE);
                }
            }
            default -> RetryPolicy.parse(given, path);
        }
    }

    private static void require(JsonNode request, String types, String otherwise) {
        TopicErrors.require(
                !request.has(CONTENT_TYPE)
                        || request.path(CONTENT_TYPE).asText().matches(types),
                ATTRIBUTE + ": " + otherwise);
    }

    private static String inTopic(String part) {
        return "default" + Character.toUpperCase(part.charAt(0)) + part.substring(1);
    }

    private static ObjectNode parse(String value, String... members) {
        TopicErrors.require(value.length() <= CHARS_MAX, ATTRIBUTE + ": must be at most " + CHARS_MAX + " characters");
        return PolicyObjects.of(JsonObjects.parseValue(value), ATTRIBUTE, members);
    }
}
