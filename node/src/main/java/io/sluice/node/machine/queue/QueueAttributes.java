package io.sluice.node.machine.queue;

import io.sluice.node.model.QueueAttribute;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Merges, compares and validates attributes of queues. */
final class QueueAttributes {

    private QueueAttributes() {}

    /** The stored attributes after a change; an empty value removes an attribute. */
    static SortedMap<String, String> applied(SortedMap<String, String> stored, SortedMap<String, String> given) {
        SortedMap<String, String> changed = new TreeMap<>(stored);
        given.forEach((name, value) -> {
            if (value.isEmpty()) {
                changed.remove(name);
            } else {
                changed.put(name, value);
            }
        });
        return changed;
    }

    /** The first given attribute that differs from its stored value or default. */
    static Optional<String> firstDifference(SortedMap<String, String> stored, SortedMap<String, String> given) {
        for (Map.Entry<String, String> one : given.entrySet()) {
            String value = QueueAttribute.named(one.getKey())
                    .map(attribute -> compared(attribute, stored))
                    .orElseGet(() -> stored.getOrDefault(one.getKey(), ""));
            if (!value.equals(one.getValue())) {
                return Optional.of(one.getKey());
            }
        }
        return Optional.empty();
    }

    /** Replicas of all releases must agree, and earlier ones took encryption for the default. */
    private static String compared(QueueAttribute attribute, SortedMap<String, String> stored) {
        return attribute == QueueAttribute.SQS_MANAGED_SSE_ENABLED
                ? stored.getOrDefault(attribute.awsName(), "true")
                : attribute.in(stored);
    }

    /** The first given attribute that must be a number and is not a valid one. */
    static Optional<String> firstInvalid(SortedMap<String, String> given) {
        return given.entrySet().stream()
                .filter(one -> QueueAttribute.named(one.getKey())
                        .filter(attribute -> attribute.kind() == QueueAttribute.Kind.NUMBER)
                        .filter(attribute -> !one.getValue().isEmpty() && !isReadable(attribute, one.getValue()))
                        .isPresent())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** The bound keeps sums of times from overflowing; the edge checks the ranges of AWS. */
    private static boolean isReadable(QueueAttribute attribute, String value) {
        return attribute.isLarge()
                ? value.matches("[0-9]{1,18}")
                : value.matches("[0-9]{1,10}") && Long.parseLong(value) <= Integer.MAX_VALUE;
    }
}
