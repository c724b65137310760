package io.sluice.node.model.stream;

/**
 * A member of a consumer group.
 *
 * @param id positive, and new for each call
 * @param timeoutMillis it is removed after so long a silence
 */
public record GroupMember(long id, String name, int timeoutMillis) {}
