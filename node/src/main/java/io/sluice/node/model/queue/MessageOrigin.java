package io.sluice.node.model.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.Optional;

/**
 * Identity and origin of a message that is in another queue than it was sent to. The identity is that of the first
 * queue, so the message keeps its message id when it becomes a dead letter.
 *
 * @param queue queue that the message was sent to
 * @param sequence sequence of the message in that queue
 * @param receivesBefore receive count when the message came to its current queue
 * @param source queue that it is a dead letter of; {@link #NO_QUEUE} if it is not a dead letter
 * @param sourceTablet tablet of the source queue; {@link #HERE} if it is the tablet that holds the message
 * @param sourceName name of the source queue
 * @param deadLetter how it became a dead letter, if it is one and this is known
 * @param first its identity before its first move, if a move has given it this one
 */
public record MessageOrigin(
        ResourceId queue,
        long sequence,
        long receivesBefore,
        ResourceId source,
        TabletId sourceTablet,
        String sourceName,
        @Proto("death") Optional<DeadLetterInfo> deadLetter,
        Optional<MessageIdentity> first) {
    public static final ResourceId NO_QUEUE = new ResourceId(0);

    /**
     * Stands for the tablet that holds the message. Tablet 0 is free for this because it has no queues. After a
     * relocation it refuses the message, and the catalog tells where the queue is.
     */
    public static final TabletId HERE = TabletId.CATALOG;

    /** Origin of a message that is in the queue that it was sent to. */
    public static MessageOrigin at(ResourceId queue, long sequence) {
        return at(queue, sequence, Optional.empty());
    }

    /** Origin of a message that is in the queue where it got its identity, by a send or by a move. */
    public static MessageOrigin at(ResourceId queue, long sequence, Optional<MessageIdentity> first) {
        return new MessageOrigin(queue, sequence, 0, NO_QUEUE, HERE, "", Optional.empty(), first);
    }

    /**
     * The identity that a stored message had before its first move; empty if it was never moved.
     *
     * @param origin present if it got its identity in another queue
     * @param movedAs present if a move has brought it here
     */
    public static Optional<MessageIdentity> firstOf(Optional<MessageOrigin> origin, Optional<MessageOrigin> movedAs) {
        return origin.flatMap(MessageOrigin::first)
                .or(() -> movedAs.map(former ->
                        former.first().orElseGet(() -> new MessageIdentity(former.queue(), former.sequence()))));
    }

    /** What a moved message keeps of this origin. */
    public MessageOrigin withIdentitiesOnly() {
        return at(queue, sequence, first);
    }

    /** True if this is the origin of a message that was sent to this place. */
    public boolean isAt(ResourceId there, long sequenceThere) {
        return equals(at(there, sequenceThere));
    }

    /** The same message as a dead letter of a source queue. */
    public MessageOrigin deadLetterOf(
            ResourceId from, TabletId tablet, String name, long receives, Optional<DeadLetterInfo> newDeadLetter) {
        return new MessageOrigin(queue, sequence, receives, from, tablet, name, newDeadLetter, first);
    }
}
