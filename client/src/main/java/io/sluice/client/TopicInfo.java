package io.sluice.client;

import java.util.Map;

/**
 * A topic.
 *
 * @param attributes by their AWS names
 * @param undelivered its messages that wait for delivery
 * @param storedBytes of its undelivered and archived messages, and its waiting and failed deliveries
 */
public record TopicInfo(Map<String, String> attributes, long undelivered, long storedBytes) {
    public TopicInfo {
        attributes = Map.copyOf(attributes);
    }
}
