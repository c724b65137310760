package io.sluice.node.state.topic;

/**
 * The deduplication id of a published message.
 *
 * @param key the id with its scope
 * @param millis log time of the publish
 */
public record DeduplicationRow(String key, long millis) {}
