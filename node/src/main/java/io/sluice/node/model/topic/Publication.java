package io.sluice.node.model.topic;

import io.sluice.node.model.Bytes;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A message to publish.
 *
 * @param sizeBytes size of body and attributes as AWS counts it
 * @param byContent whether the deduplication id is the hash of the body
 */
public record Publication(
        Bytes payload, int sizeBytes, String groupId, String deduplicationId, boolean byContent, Optional<Key> key) {
    /**
     * An idempotency key.
     *
     * @param windowMillis how long it is remembered; absent for the topic's setting
     * @param content SHA-256 of the message, to tell a retry from accidental reuse of the key
     */
    public record Key(String name, OptionalLong windowMillis, Bytes content) {}

    /** A message without an idempotency key. */
    public Publication(Bytes payload, int sizeBytes, String groupId, String deduplicationId, boolean byContent) {
        this(payload, sizeBytes, groupId, deduplicationId, byContent, Optional.empty());
    }
}
