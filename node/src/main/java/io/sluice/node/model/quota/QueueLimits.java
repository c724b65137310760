package io.sluice.node.model.quota;

import io.sluice.node.model.QueueAttribute;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The most messages and bytes that a queue may hold before it refuses sends; 0 for no limit. */
public record QueueLimits(long messages, long bytes) {
    public static final QueueLimits NONE = new QueueLimits(0, 0);

    public static QueueLimits of(Map<String, String> attributes) {
        return new QueueLimits(
                QueueAttribute.MAXIMUM_MESSAGES.numberIn(attributes),
                QueueAttribute.MAXIMUM_BYTES.numberIn(attributes));
    }

    /** Whether these attributes set or remove a limit. */
    public static boolean areIn(Map<String, String> attributes) {
        return attributes.containsKey(QueueAttribute.MAXIMUM_MESSAGES.awsName())
                || attributes.containsKey(QueueAttribute.MAXIMUM_BYTES.awsName());
    }

    /** The given attributes, and these limits where they have none of their own. */
    public SortedMap<String, String> asDefaultsOf(Map<String, String> given) {
        SortedMap<String, String> attributes = new TreeMap<>(given);
        if (messages > 0) {
            attributes.putIfAbsent(QueueAttribute.MAXIMUM_MESSAGES.awsName(), Long.toString(messages));
        }
        if (bytes > 0) {
            attributes.putIfAbsent(QueueAttribute.MAXIMUM_BYTES.awsName(), Long.toString(bytes));
        }
        return attributes;
    }
}
