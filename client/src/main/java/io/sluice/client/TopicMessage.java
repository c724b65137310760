package io.sluice.client;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message to publish. Empty texts are left out.
 *
 * @param groupId required on FIFO topics
 * @param deduplicationId required on FIFO topics without content-based deduplication
 * @param key idempotency key; null for none. A key that was used for other content fails its whole batch
 */
public record TopicMessage(
        String body,
        String subject,
        Map<String, MessageAttribute> attributes,
        String groupId,
        String deduplicationId,
        @Nullable SendKey key) {
    public TopicMessage {
        attributes = Map.copyOf(attributes);
    }

    public static TopicMessage of(String body) {
        return new TopicMessage(body, "", Map.of(), "", "", null);
    }

    public TopicMessage withSubject(String newSubject) {
        return new TopicMessage(body, newSubject, attributes, groupId, deduplicationId, key);
    }

    public TopicMessage withAttribute(String name, MessageAttribute attribute) {
        Map<String, MessageAttribute> more = new HashMap<>(attributes);
        more.put(name, attribute);
        return new TopicMessage(body, subject, more, groupId, deduplicationId, key);
    }

    public TopicMessage withGroup(String newGroupId) {
        return new TopicMessage(body, subject, attributes, newGroupId, deduplicationId, key);
    }

    public TopicMessage withDeduplicationId(String newId) {
        return new TopicMessage(body, subject, attributes, groupId, newId, key);
    }

    /** Returns a copy with this idempotency key, remembered for the topic's default window. */
    public TopicMessage withKey(String newKey) {
        return withKey(new SendKey(newKey, null));
    }

    public TopicMessage withKey(SendKey newKey) {
        return new TopicMessage(body, subject, attributes, groupId, deduplicationId, newKey);
    }
}
