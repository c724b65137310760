package io.sluice.node.api.filter;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.message.JsonObjects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A compiled filter policy. */
public final class FilterPolicy {
    private final List<Node> alternatives = new ArrayList<>();
    private final boolean nested;

    private FilterPolicy(List<List<FieldCondition>> parsed) {
        for (List<FieldCondition> conditions : parsed) {
            Node root = new Node();
            conditions.forEach(root::add);
            alternatives.add(root);
        }
        nested = parsed.stream().flatMap(List::stream).anyMatch(condition -> condition.depth() > 1);
    }

    /** Throws {@link InvalidFilterException} if the text is not a policy within the limits. */
    public static FilterPolicy parse(String text) {
        return new FilterPolicy(PolicyParser.parse(text, /* ofLambda= */ false));
    }

    /** Like {@link #parse}, but also takes a list of Lambda's patterns, one of which must match. */
    public static FilterPolicy parseForPipe(String text) {
        JsonNode patterns = JsonObjects.parseValue(text);
        if (!patterns.isArray() || patterns.isEmpty()) {
            return parse(text);
        }
        return new FilterPolicy(patterns.valueStream()
                .flatMap(pattern -> PolicyParser.parse(pattern.toString(), /* ofLambda= */ true).stream())
                .toList());
    }

    /** Whether the policy has nested keys, which only a body can match. */
    public boolean isNested() {
        return nested;
    }

    public boolean matches(Field message) {
        return alternatives.stream().anyMatch(root -> root.matches(message));
    }

    /** Conditions as a tree of their paths, so that siblings must hold in the same element of an array. */
    private static final class Node {
        private final List<FieldCondition> conditions = new ArrayList<>();
        private final Map<String, Node> children = new LinkedHashMap<>();

        void add(FieldCondition condition) {
            Node node = this;
            for (String name : condition.path()) {
                node = node.children.computeIfAbsent(name, any -> new Node());
            }
            node.conditions.add(condition);
        }

        boolean matches(Field field) {
            for (FieldCondition condition : conditions) {
                if (!condition.holds(field)) {
                    return false;
                }
            }
            for (Map<String, Field> object : field.objects()) {
                if (childrenMatch(object)) {
                    return true;
                }
            }
            return false;
        }

        private boolean childrenMatch(Map<String, Field> object) {
            for (Map.Entry<String, Node> child : children.entrySet()) {
                if (!child.getValue().matches(object.getOrDefault(child.getKey(), Field.ABSENT))) {
                    return false;
                }
            }
            return true;
        }
    }
}
