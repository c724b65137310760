package io.sluice.node.machine.queue.departure;

import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.RedriveSource;
import java.util.List;
import java.util.Optional;

/** Removes visible messages from one queue for a move, and returns them with their full history. */
public interface MessageRemoval {
    /** Sequence of the next visible message. */
    Optional<Long> next();

    /** Identity of a message and where it comes from. Reads its payload, at the cost of the entry's budget. */
    MessageOrigin origin(long sequence);

    /** Removes the message that {@link #next} names. */
    MessageSnapshot takeNext(long sequence);

    /**
     * Whether a message can be removed now, wherever it stands: it exists, is visible, and is not past its own time to
     * live.
     */
    boolean canTake(long sequence);

    /** Whether a message that cannot be removed now may be later: it is in flight or delayed. */
    boolean isHeldBack(long sequence);

    /** Whether a message exists, and waits for the end of its delay. */
    boolean isDelayed(long sequence);

    /** How often a message was received, in any queue. */
    long receives(long sequence);

    /** The message group of an existing message, if it has one. */
    Optional<String> group(long sequence);

    /** Whether no earlier message must be delivered before this existing one. */
    default boolean isFirstOfGroup(long sequence) {
        return true;
    }

    /** Removes a message that {@link #canTake} allows, or that is delayed. */
    MessageSnapshot take(long sequence);

    /** What a message was before a redrive brought it here. */
    Optional<RedriveSource> redriven(long sequence);

    /** Number of messages that can be removed now, possibly too low; 0 only when there is none. */
    long available();

    /** Deletes a message that {@link #take} could remove, without reading it. */
    void remove(long sequence);

    /** Makes it possible to remove these messages from among others; false if that takes further entries. */
    default boolean reach(List<Long> sequences) {
        return true;
    }
}
