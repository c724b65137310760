package io.sluice.node.api.topic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;

/** Checks the members of the JSON objects that attributes hold. */
final class PolicyObjects {
    private PolicyObjects() {}

    static ObjectNode of(JsonNode node, String attribute, String... members) {
        TopicErrors.require(node.isObject(), attribute + ": Invalid JSON: an object is required");
        node.fieldNames()
                .forEachRemaining(name -> TopicErrors.require(
                        List.of(members).contains(name), attribute + ": Unexpected JSON member: " + name));
        return (ObjectNode) node;
    }

    /** A required whole number; {@code path} is how errors name the object. */
    static int integer(JsonNode object, String path, String name, int min, int max) {
        JsonNode value = object.path(name);
        String what = path + "." + name;
        TopicErrors.require(object.hasNonNull(name), what + " must be specified");
        TopicErrors.require(
                value.isIntegralNumber(),
                what + " type mismatch, expecting integer, received a "
                        + value.getNodeType().name().toLowerCase(Locale.ROOT));
        TopicErrors.require(value.asDouble() >= min, what + " must be >= " + min);
        TopicErrors.require(value.asDouble() <= max, what + " must be less than or equal to " + max);
        return value.asInt();
    }
}
