package io.sluice.node.model.topic;

import io.sluice.node.model.Bytes;

/**
 * A message to publish.
 *
 * @param sizeBytes size of body and attributes as AWS counts it
 * @param byContent whether the deduplication id is the hash of the body
 */
public record Publication(Bytes payload, int sizeBytes, String groupId, String deduplicationId, boolean byContent) {}
