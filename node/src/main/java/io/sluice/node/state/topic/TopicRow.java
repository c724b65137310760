package io.sluice.node.state.topic;

import io.sluice.node.model.topic.TopicSettings;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the owner of a topic has set. */
public record TopicRow(TopicSettings settings, SortedMap<String, String> tags) {
    public TopicRow {
        tags = new TreeMap<>(tags);
    }
}
