package io.sluice.node.model.topic;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Name and attributes of a topic.
 *
 * @param attributes those that differ from their defaults
 */
public record TopicSettings(String account, String name, SortedMap<String, String> attributes) {
    public static final String FIFO = "FifoTopic";
    public static final String CONTENT_DEDUPLICATION = "ContentBasedDeduplication";
    public static final String THROUGHPUT_SCOPE = "FifoThroughputScope";
    public static final String SIZE_MAX = "MaximumMessageSize";
    public static final String POLICY = "Policy";

    /** Not on AWS: how long an idempotency key is remembered by default, in seconds. */
    public static final String KEY_WINDOW = "IdempotencyWindow";

    /** Stored as a number of days. */
    public static final String ARCHIVE = WrittenPolicies.ARCHIVE;

    private static final int SIZE_BYTES_DEFAULT = 262_144;
    private static final long KEY_WINDOW_MILLIS_DEFAULT = 86_400_000;

    public TopicSettings {
        attributes = new TreeMap<>(attributes);
    }

    /** The value of an attribute; empty if it has its default. */
    public String attribute(String attribute) {
        return attributes.getOrDefault(attribute, "");
    }

    public boolean isFifo() {
        return attributes.containsKey(FIFO);
    }

    public boolean deduplicatesByGroup() {
        return attribute(THROUGHPUT_SCOPE).equals("MessageGroup");
    }

    public int sizeBytesMax() {
        return attributes.containsKey(SIZE_MAX) ? Integer.parseInt(attribute(SIZE_MAX)) : SIZE_BYTES_DEFAULT;
    }

    public long keyWindowMillis() {
        return attributes.containsKey(KEY_WINDOW)
                ? Long.parseLong(attribute(KEY_WINDOW)) * 1000
                : KEY_WINDOW_MILLIS_DEFAULT;
    }

    public TopicSettings with(SortedMap<String, String> changed) {
        return new TopicSettings(account, name, changed);
    }

    /** How long messages are archived; 0 without an archive. */
    public long archiveMillis() {
        return attributes.containsKey(ARCHIVE)
                ? Long.parseLong(WrittenPolicies.withoutText(ARCHIVE, attribute(ARCHIVE))) * 86_400_000L
                : 0;
    }
}
