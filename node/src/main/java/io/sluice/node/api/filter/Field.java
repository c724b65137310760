package io.sluice.node.api.filter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.UserAttribute;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The attributes or the body of a message, or a part of them, as filters see it: arrays are flattened, and a key with
 * dots equals nested objects. Parse it once for all subscriptions; only the paths that they ask for are expanded. Not
 * thread-safe.
 */
public final class Field {
    static final Field ABSENT = new Field();

    private final Deque<JsonNode> unexpanded = new ArrayDeque<>(1);
    private final List<JsonNode> values = new ArrayList<>();
    private final List<Map<String, Field>> objects = new ArrayList<>();

    /** The one of the objects that is not an element of an array. */
    private @Nullable Map<String, Field> members;

    private Field() {}

    /** Empty if the body is not a JSON object; no policy matches then. */
    public static Optional<Field> ofBody(String body) {
        return JsonObjects.parse(body).map(Field::of);
    }

    /** Any JSON value, as Lambda's patterns see a body: a list matches if one of its elements does. */
    public static Field of(JsonNode body) {
        Field root = new Field();
        root.add(body, false);
        return root;
    }

    /** Empty if there are no attributes; no policy matches then. Binary attributes count as absent. */
    public static Optional<Field> ofAttributes(List<UserAttribute> attributes) {
        Field root = new Field();
        for (UserAttribute attribute : attributes) {
            if (!attribute.binary()) {
                put(root.members(), attribute.name(), valueOf(attribute));
            }
        }
        return attributes.isEmpty() ? Optional.empty() : Optional.of(root);
    }

    /** Texts, numbers, booleans and nulls. */
    List<JsonNode> values() {
        expand();
        return values;
    }

    /** At least one, so that the members of something that is not an object are absent. */
    List<Map<String, Field>> objects() {
        expand();
        return objects.isEmpty() ? List.of(Map.of()) : objects;
    }

    private static JsonNode valueOf(UserAttribute attribute) {
        String text = attribute.value().toStringUtf8();
        if (UserAttribute.isOf("Number", attribute.dataType())) {
            return DecimalNode.valueOf(new BigDecimal(text));
        }
        if (!attribute.dataType().equals("String.Array")) {
            return TextNode.valueOf(text);
        }
        JsonNode parsed = JsonObjects.parseValue(text);
        // A bare number matches rules for numbers as well as those for its text.
        return parsed.isArray()
                ? parsed
                : parsed.isNumber()
                        ? JsonNodeFactory.instance.arrayNode().add(parsed).add(text)
                        : TextNode.valueOf(text);
    }

    private void add(JsonNode node, boolean inArray) {
        if (node.isArray()) {
            node.forEach(element -> add(element, true));
        } else if (node.isObject()) {
            Map<String, Field> object = inArray ? newObject() : members();
            for (Map.Entry<String, JsonNode> member : node.properties()) {
                put(object, member.getKey(), member.getValue());
            }
        } else {
            values.add(node);
        }
    }

    private static void put(Map<String, Field> object, String key, JsonNode value) {
        String[] parts = key.split("\\.", 2);
        JsonNode nested = parts.length == 1
                ? value
                : JsonNodeFactory.instance.objectNode().set(parts[1], value);
        object.computeIfAbsent(parts[0], any -> new Field()).unexpanded.add(nested);
    }

    private void expand() {
        while (!unexpanded.isEmpty()) {
            add(unexpanded.remove(), false);
        }
    }

    private Map<String, Field> members() {
        if (members == null) {
            members = newObject();
        }
        return members;
    }

    private Map<String, Field> newObject() {
        Map<String, Field> object = new HashMap<>();
        objects.add(object);
        return object;
    }
}
