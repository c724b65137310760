package io.sluice.client;

import java.util.Map;

/** The attributes of a topic by their AWS names, and how many of its messages wait for delivery. */
public record TopicInfo(Map<String, String> attributes, long undelivered) {
    public TopicInfo {
        attributes = Map.copyOf(attributes);
    }
}
