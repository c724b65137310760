package io.sluice.client;

import java.util.HashMap;
import java.util.Map;

/**
 * A message to publish. Empty texts are left out.
 *
 * @param groupId required on FIFO topics
 * @param deduplicationId required on FIFO topics without content-based deduplication
 */
public record TopicMessage(
        String body, String subject, Map<String, MessageAttribute> attributes, String groupId, String deduplicationId) {
    public TopicMessage {
        attributes = Map.copyOf(attributes);
    }

    public static TopicMessage of(String body) {
        return new TopicMessage(body, "", Map.of(), "", "");
    }

    public TopicMessage withSubject(String newSubject) {
        return new TopicMessage(body, newSubject, attributes, groupId, deduplicationId);
    }

    public TopicMessage withAttribute(String name, MessageAttribute attribute) {
        Map<String, MessageAttribute> more = new HashMap<>(attributes);
        more.put(name, attribute);
        return new TopicMessage(body, subject, more, groupId, deduplicationId);
    }

    public TopicMessage withGroup(String newGroupId) {
        return new TopicMessage(body, subject, attributes, newGroupId, deduplicationId);
    }

    public TopicMessage withDeduplicationId(String newId) {
        return new TopicMessage(body, subject, attributes, groupId, newId);
    }
}
