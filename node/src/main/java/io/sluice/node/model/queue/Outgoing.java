package io.sluice.node.model.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A message to send.
 *
 * @param payload body and attributes, encoded by the {@code edge} layer; the machine does not read them
 * @param sizeBytes size as AWS counts it: body, and names, types and values of the attributes
 * @param delayMillis absent for the queue's delay, the only one that FIFO queues support
 * @param groupId message group; on a standard queue the tenant, empty for none
 * @param deduplicationId deduplication id on a FIFO queue; empty on a standard queue
 * @param byContent true if the deduplication id is a hash of the body because the sender gave none
 * @param ttlMillis lifetime from the send; absent if only the queue's retention applies
 * @param key idempotency key; absent if every call sends the message
 * @param priority {@link Limits#PRIORITY_DEFAULT} unless the sender set another
 */
public record Outgoing(
        Bytes payload,
        int sizeBytes,
        OptionalLong delayMillis,
        String groupId,
        String deduplicationId,
        boolean byContent,
        OptionalLong ttlMillis,
        Optional<IdempotencyKey> key,
        @Proto(absent = "" + Limits.PRIORITY_DEFAULT) int priority) {
    public Outgoing(
            Bytes payload,
            int sizeBytes,
            OptionalLong delayMillis,
            String groupId,
            String deduplicationId,
            boolean byContent,
            OptionalLong ttlMillis,
            Optional<IdempotencyKey> key) {
        this(
                payload,
                sizeBytes,
                delayMillis,
                groupId,
                deduplicationId,
                byContent,
                ttlMillis,
                key,
                Limits.PRIORITY_DEFAULT);
    }

    public Outgoing(
            Bytes payload,
            int sizeBytes,
            OptionalLong delayMillis,
            String groupId,
            String deduplicationId,
            boolean byContent) {
        this(
                payload,
                sizeBytes,
                delayMillis,
                groupId,
                deduplicationId,
                byContent,
                OptionalLong.empty(),
                Optional.empty());
    }

    /** A message to a standard queue without a tenant. */
    public Outgoing(Bytes payload, int sizeBytes, OptionalLong delayMillis) {
        this(payload, sizeBytes, delayMillis, "", "", false);
    }

    /** Whether it has no delay of its own. */
    public boolean isPrompt() {
        return delayMillis.orElse(0) == 0;
    }

    public boolean hasFormerKey() {
        return key.filter(IdempotencyKey::hasFormerKey).isPresent();
    }
}
