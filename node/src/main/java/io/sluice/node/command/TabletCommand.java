package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Residence;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** Commands that every tablet supports, whatever it stores. */
public sealed interface TabletCommand extends Command {

    /** Deletes all rows of a resource. Succeeds if the resource does not exist. */
    record DropResource(ResourceId resource) implements TabletCommand {
        @Override
        public Optional<ResourceId> addressee() {
            return Optional.of(resource);
        }

        @Override
        public long rowBytesMax() {
            return CLEARING_BYTES;
        }
    }

    /** Does a bounded part of the clean-up that is due: ends expired leases and deletes expired messages. */
    record Sweep(ResourceId resource) implements TabletCommand {
        @Override
        public Optional<ResourceId> addressee() {
            return Optional.of(resource);
        }
    }

    /**
     * Accepts outbox messages of another tablet, each at most once however often it is sent. Replies with {@link
     * TabletReply.Accepted}, the same on every retry.
     *
     * @param from tablet whose outbox contains the messages
     * @param first sequence of the first message in that outbox; all earlier ones are settled there
     */
    record Accept(
            TabletId from, long first, @Proto("parcels") List<OutboxMessage> messages) implements TabletCommand {
        public Accept {
            messages = List.copyOf(messages);
        }

        @Override
        public long rowBytesMax() {
            return messages.stream().anyMatch(OutboxMessage.OfRelocation.class::isInstance)
                    ? CLEARING_BYTES
                    : MESSAGE_ROW_BYTES * messages.size();
        }
    }

    /**
     * Removes accepted messages from the outbox and returns refused ones to their source. Messages that are already
     * settled are ignored.
     *
     * @param count number of messages, starting at {@code first}
     * @param refused sequences of the refused messages
     * @param replacements new destinations for some of the refused messages
     */
    record Settle(
            TabletId to,
            long first,
            int count,
            List<Long> refused,
            @Proto("heirs") List<Replacement> replacements) implements TabletCommand {
        public Settle {
            refused = List.copyOf(refused);
            replacements = List.copyOf(replacements);
        }

        /** Settles without new destinations for refused messages. */
        public Settle(TabletId to, long first, int count, List<Long> refused) {
            this(to, first, count, refused, List.of());
        }
    }

    /**
     * New destination of a refused outbox message: the same resource after a relocation, or the one that now has the
     * name of the deleted one.
     *
     * @param sequence sequence of the message in the outbox
     * @param residence see {@link Residence}
     */
    record Replacement(long sequence, @Proto("queue") ResourceId resource, TabletId tablet, long residence) {
        public Replacement(long sequence, ResourceId resource, TabletId tablet) {
            this(sequence, resource, tablet, Residence.UNKNOWN);
        }
    }

    /** Changes nothing. Its entry lets a replica notice that it misses earlier entries. */
    @Proto("pass")
    record NoOp() implements TabletCommand {}

    /**
     * Raises the tablet to a later {@link Format}, which applies from the next entry on and is never lowered. Earlier
     * releases do not know this command and stop at it. So a format above {@link Format#LOWEST_SERVED} is proposed only
     * after every member has reported that it supports it.
     *
     * @param downtimes those of the cluster, which a new tablet learns here; a tablet keeps its own if they are newer
     */
    record RaiseFormat(int format, @Proto(inline = true) Downtimes downtimes) implements TabletCommand {
        public RaiseFormat(int format) {
            this(format, Downtimes.NONE);
        }

        @Override
        public int formatMin() {
            return Format.FIRST;
        }
    }

    /**
     * Delivers records of a journal. Idempotent: each cursor takes each number once. Replies {@link
     * TabletReply.Accepted} with the ids of the targets that this tablet does not have, and of those that are full.
     */
    record Deliver(@Proto(inline = true) DeliveryBatch batch) implements TabletCommand {
        @Override
        public Optional<ResourceId> addressee() {
            return batch.targets().size() == 1
                    ? Optional.of(batch.targets().getFirst().resource())
                    : Optional.empty();
        }

        @Override
        public long rowBytesMax() {
            return batch.copiedBytes() + MESSAGE_ROW_BYTES * batch.copies();
        }

        @Override
        public boolean addsData() {
            return true;
        }

        @Override
        public void addedMessages(ObjIntConsumer<ResourceId> consumer) {
            batch.targets()
                    .forEach(target ->
                            consumer.accept(target.resource(), target.items().size()));
        }
    }

    /**
     * Begins a relocation on its source, unless this tablet knows that number or a later one. Replies with {@link
     * TabletReply.RelocationStatus}.
     */
    record Relocate(long number, ResourceId resource, TabletId target) implements TabletCommand {
        @Override
        public int formatMin() {
            return Format.RELOCATIONS;
        }
    }

    /**
     * Ends a relocation where it is, or keeps it from beginning. A source that has offered the queue goes on, and a
     * target that has opened it keeps it. Replies with {@link TabletReply.RelocationStatus}.
     */
    record StopRelocation(long number, ResourceId resource) implements TabletCommand {
        @Override
        public int formatMin() {
            return Format.RELOCATIONS;
        }
    }
}
