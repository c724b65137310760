package io.sluice.node.api.message;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Message ids: UUIDs of version 8 (RFC 9562, custom) that contain 58 bits of the queue's id and the message's 64-bit
 * sequence. The queue's id is masked, so that they differ between clusters. They can be decoded.
 */
public final class MessageIds {
    private static final int QUEUE_BITS = CatalogReply.IdMasks.BITS;
    private static final long VERSION = 8;
    private static final long VARIANT = 2;

    /** For ids that need to be unique only within a cluster. */
    public static final MessageIds UNMASKED = new MessageIds(resource -> CatalogReply.IdMasks.NONE);

    private final Function<ResourceId, CatalogReply.IdMasks> masks;

    public MessageIds(Function<ResourceId, CatalogReply.IdMasks> masks) {
        this.masks = masks;
    }

    /** The queue and sequence that a message id contains. */
    public record Origin(ResourceId queue, long sequence) {}

    public String of(ResourceId queue, long sequence) {
        return toUuid(masked(queue, sequence), sequence).toString();
    }

    /** The sequence number of a message of a FIFO queue or topic, which jumps at a restore. */
    public String sequenceNumber(ResourceId resource, long sequence) {
        return SequenceNumbers.of(masks.apply(resource).epochs().at(sequence), sequence);
    }

    /** An id that no message of the queue gets. A restored copy of the queue has another. */
    public String ofQueue(ResourceId queue) {
        return of(queue, Long.MAX_VALUE);
    }

    /** The id of a confirmation, or of a message that was sent directly to a phone or a device. */
    public String ofDelivery(ResourceId topic, long subscription, long number) {
        String name = masked(topic, Long.MAX_VALUE).value() + " " + subscription + " " + number;
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.US_ASCII)).toString();
    }

    private ResourceId masked(ResourceId queue, long sequence) {
        return new ResourceId(queue.value() ^ masks.apply(queue).at(sequence));
    }

    private static UUID toUuid(ResourceId queue, long sequence) {
        long number = queue.value();
        if (number >>> QUEUE_BITS != 0) {
            throw new IllegalStateException("resource numbers are below 2 to the 58th: " + queue);
        }
        long most = (number >>> 10 << 16) | (VERSION << 12) | ((number & 0x3FF) << 2) | (sequence >>> 62);
        long least = (VARIANT << 62) | (sequence & 0x3FFF_FFFF_FFFF_FFFFL);
        return new UUID(most, least);
    }

    /** Decodes a message id; empty if this cluster did not create it. */
    public Optional<Origin> read(String messageId) {
        UUID uuid;
        try {
            uuid = UUID.fromString(messageId);
        } catch (IllegalArgumentException e) {
            // Not a UUID.
            return Optional.empty();
        }
        if (uuid.version() != VERSION || uuid.variant() != VARIANT) {
            return Optional.empty();
        }
        long most = uuid.getMostSignificantBits();
        long number = (most >>> 16 << 10) | ((most >>> 2) & 0x3FF);
        long sequence = (most & 3) << 62 | (uuid.getLeastSignificantBits() & 0x3FFF_FFFF_FFFF_FFFFL);
        // Resources have small numbers, and a wrong mask leaves a large one.
        ResourceId queue = new ResourceId(masks.apply(CatalogQuery.GetIdMasks.ALL).masks().stream()
                .map(mask -> number ^ mask)
                .reduce(number, Math::min));
        return masked(queue, sequence).value() == number ? Optional.of(new Origin(queue, sequence)) : Optional.empty();
    }
}
