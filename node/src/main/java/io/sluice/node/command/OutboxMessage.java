package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Moment;
import io.sluice.node.model.Output;
import io.sluice.node.model.Residence;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.RowChange;
import io.sluice.node.model.queue.MessageSnapshot;
import java.util.List;

/**
 * Something that one tablet sends to another. It stays in the sender's outbox until the receiver has accepted or
 * refused it, and is accepted at most once (ADR 0040).
 */
public sealed interface OutboxMessage {
    /** Payload size in bytes. */
    int bytes();

    /** What goes from a queue to another resource. It follows that resource, in order, if it relocates. */
    sealed interface Routed {
        /** This as what the outbox stores. */
        default OutboxMessage stored() {
            return (OutboxMessage) this;
        }

        ResourceId from();

        ResourceId to();

        /** The one of the destination that it is addressed to, see {@link Residence}. */
        long residence();

        /** Copy addressed to a residence of the destination. */
        Routed at(long addressed);

        /** Copy addressed to the new resource with the name of the deleted destination. */
        Routed to(ResourceId replacement);
    }

    /**
     * A message on its way from one queue to another.
     *
     * @param from source queue, to which the message returns if it is refused
     * @param fromName name of the source queue
     * @param move number of the move task; 0 for a dead letter
     * @param snapshot the message as it was in the source queue
     * @param picked true if it belongs to a selective move, which can be undone
     * @param toName name of the destination queue; if that queue was deleted, a new queue of this name receives the
     *     message
     * @param residence the one of the destination queue that it is addressed to, see {@link Residence}
     */
    record Message(
            ResourceId from,
            String fromName,
            ResourceId to,
            long move,
            @Proto("letter") MessageSnapshot snapshot,
            boolean picked,
            String toName,
            long residence)
            implements OutboxMessage, Routed {
        /** A message whose sender does not know the residence of the destination queue. */
        public Message(
                ResourceId from,
                String fromName,
                ResourceId to,
                long move,
                MessageSnapshot snapshot,
                boolean picked,
                String toName) {
            this(from, fromName, to, move, snapshot, picked, toName, Residence.UNKNOWN);
        }

        @Override
        public Message at(long addressed) {
            return new Message(from, fromName, to, move, snapshot, picked, toName, addressed);
        }

        /** A dead letter, or a message of a task that moves all messages. */
        public Message(
                ResourceId from, String fromName, ResourceId to, String toName, long move, MessageSnapshot snapshot) {
            this(from, fromName, to, move, snapshot, false, toName);
        }

        @Override
        public Message to(ResourceId replacement) {
            return new Message(from, fromName, replacement, move, snapshot, picked, toName);
        }

        /** Copy with another snapshot. */
        public Message with(MessageSnapshot other) {
            return new Message(from, fromName, to, move, other, picked, toName, residence);
        }

        @Override
        public int bytes() {
            return snapshot.payload().size();
        }

        public boolean isDeadLetter() {
            return move == 0;
        }
    }

    /**
     * An output of a deleted message. It never returns: if its target is gone for good, it ends like the target's other
     * messages.
     *
     * @param from the queue of the deleted message
     */
    @Proto("output")
    record OfOutput(ResourceId from, String fromName, Output output, long residence) implements OutboxMessage, Routed {
        private static final int NUMBERS_BYTES = 100;

        @Override
        public ResourceId to() {
            return output.target().resource();
        }

        @Override
        public OfOutput to(ResourceId replacement) {
            return new OfOutput(from, fromName, output.to(replacement), Residence.UNKNOWN);
        }

        @Override
        public OfOutput at(long addressed) {
            return new OfOutput(from, fromName, output, addressed);
        }

        /** With its names and ids, which are ASCII, because a batch has many outputs. */
        @Override
        public int bytes() {
            return output.payload().size()
                    + fromName.length()
                    + output.target().name().length()
                    + output.groupId().length()
                    + output.deduplicationId().length()
                    + NUMBERS_BYTES;
        }
    }

    /** Tells the catalog that a move task of a queue has started or ended. */
    record Moving(ResourceId queue, boolean active) implements OutboxMessage {
        @Override
        public int bytes() {
            return 0;
        }
    }

    /** Tells the catalog the dead-letter queue of a queue; {@code MessageOrigin#NO_QUEUE} for none. */
    record Link(ResourceId source, ResourceId target) implements OutboxMessage {
        @Override
        public int bytes() {
            return 0;
        }
    }

    /** Tells the catalog that a queue has expired. Its rows are gone. */
    record Expired(ResourceId queue) implements OutboxMessage {
        @Override
        public int bytes() {
            return 0;
        }
    }

    /** What the source of a relocation sends to its target. */
    sealed interface OfRelocation {
        long relocation();

        ResourceId resource();
    }

    /**
     * Rows of a relocating queue. The target takes the parts of a relocation in order and without a gap, or refuses.
     *
     * @param number counts the parts of the relocation, from 0
     * @param sent the source's entry that has sent it
     * @param last whether it offers the queue: the target opens it, or refuses and never will
     */
    record CopyPart(
            long relocation,
            ResourceId resource,
            long number,
            @Proto(inline = true) Moment sent,
            List<RowChange> changes,
            boolean last)
            implements OutboxMessage, OfRelocation {
        public CopyPart {
            changes = List.copyOf(changes);
        }

        @Override
        public int bytes() {
            return changes.stream().mapToInt(RowChange::bytes).sum();
        }
    }

    /** Tells the target that a relocation is cancelled. */
    record DiscardCopy(long relocation, ResourceId resource) implements OutboxMessage, OfRelocation {
        @Override
        public int bytes() {
            return 0;
        }
    }
}
