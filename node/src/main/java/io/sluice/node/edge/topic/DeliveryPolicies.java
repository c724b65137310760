package io.sluice.node.edge.topic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.edge.resource.JsonObjects;
import java.util.List;
import java.util.Map;

/** Stores and shows retry policies for HTTP endpoints. As on AWS, they do not affect deliveries to queues. */
final class DeliveryPolicies {
    static final String ATTRIBUTE = "DeliveryPolicy";
    private static final int CHARS_MAX = 8192;
    private static final String OVERRIDES = "disableSubscriptionOverrides";
    private static final String DEFAULTS = """
            {"http":{"defaultHealthyRetryPolicy":{"minDelayTarget":20,"maxDelayTarget":20,"numRetries":3,\
            "numMaxDelayRetries":0,"numNoDelayRetries":0,"numMinDelayRetries":0,"backoffFunction":"linear"},\
            "disableSubscriptionOverrides":false,\
            "defaultRequestPolicy":{"headerContentType":"text/plain; charset=UTF-8"}}}""";

    private DeliveryPolicies() {}

    static String ofTopic(String value) {
        if (value.isEmpty()) {
            return value;
        }
        ObjectNode policy = object(parse(value), "http");
        if (policy.has("http")) {
            ObjectNode http = object(
                    policy.get("http"),
                    "defaultHealthyRetryPolicy",
                    "defaultSicklyRetryPolicy",
                    "defaultThrottlePolicy",
                    "defaultRequestPolicy",
                    OVERRIDES);
            http.put(OVERRIDES, http.path(OVERRIDES).asBoolean());
        }
        return policy.toString();
    }

    static String ofSubscription(String value) {
        if (value.isEmpty()) {
            return value;
        }
        return object(
                        parse(value),
                        "healthyRetryPolicy",
                        "sicklyRetryPolicy",
                        "throttlePolicy",
                        "requestPolicy",
                        "guaranteed")
                .toString();
    }

    /** The defaults, overlaid with the stored policy of a topic. */
    static String effective(String stored) {
        ObjectNode effective = JsonObjects.parse(DEFAULTS).orElseThrow();
        overlay(effective, JsonObjects.parseValue(stored));
        return effective.toString();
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

    private static JsonNode parse(String value) {
        TopicErrors.require(value.length() <= CHARS_MAX, ATTRIBUTE + ": must be at most " + CHARS_MAX + " characters");
        return JsonObjects.parseValue(value);
    }

    private static ObjectNode object(JsonNode node, String... members) {
        TopicErrors.require(node.isObject(), ATTRIBUTE + ": Invalid JSON: an object is required");
        node.fieldNames()
                .forEachRemaining(name -> TopicErrors.require(
                        List.of(members).contains(name), ATTRIBUTE + ": Unexpected JSON member: " + name));
        return (ObjectNode) node;
    }
}
