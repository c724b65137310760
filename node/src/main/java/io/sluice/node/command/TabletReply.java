package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KeyUse;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.model.quota.SizePosition;
import java.util.List;
import java.util.Optional;

/** Replies of every tablet, whatever it stores. */
public sealed interface TabletReply extends Reply {

    /**
     * What was refused: sequences of outbox messages, or ids of the targets of a delivery. The others have been
     * accepted, now or earlier.
     *
     * @param full ids of the limited targets of a delivery that have taken nothing, because they are full
     * @param firstRefused for each of those, the number of the first item that it does not have from earlier deliveries
     */
    record Accepted(List<Long> refused, List<Long> full, List<Long> firstRefused) implements TabletReply {
        public Accepted {
            refused = List.copyOf(refused);
            full = List.copyOf(full);
            firstRefused = List.copyOf(firstRefused);
        }

        public Accepted(List<Long> refused) {
            this(refused, List.of(), List.of());
        }
    }

    /** A resource with an active move task or with schedules, and the log time of its next step. */
    record PendingWork(ResourceId resource, long nextMillis) {}

    /** Work that a new leader continues: tablets with waiting outbox messages, move tasks, and schedules. */
    record Unfinished(List<TabletId> destinations, List<PendingWork> moving, List<PendingWork> scheduled)
            implements TabletReply {

        public Unfinished {
            destinations = List.copyOf(destinations);
            moving = List.copyOf(moving);
            scheduled = List.copyOf(scheduled);
        }
    }

    /** Outbox messages for one tablet. Their sequences are consecutive, starting at {@code first}. */
    @Proto("parcels")
    record OutboxBatch(long first, @Proto("parcels") List<OutboxMessage> messages) implements TabletReply {

        public OutboxBatch {
            messages = List.copyOf(messages);
        }
    }

    /** What a search has found in so many bytes, and where it goes on; at table -1 if it has ended. */
    record KeyUses(List<KeyUse> uses, long bytes, int table, Bytes from) implements TabletReply {
        public KeyUses {
            uses = List.copyOf(uses);
        }
    }

    /** A page of sizes, without empty ones. A resource may have several, also on different pages. */
    record Sizes(List<ResourceSize> sizes, Optional<SizePosition> next) implements TabletReply {
        public Sizes {
            sizes = List.copyOf(sizes);
        }
    }

    /**
     * What a tablet knows of a relocation.
     *
     * @param running whether it has begun here, and has not ended here
     * @param present whether this tablet has the queue
     * @param left whether the target has opened the queue, as far as this tablet knows
     * @param detail what it does or waits for, or why the source has cancelled it
     */
    record RelocationStatus(
            boolean running, boolean present, boolean left, long copiedBytes, String detail, long logMillis)
            implements TabletReply {}
}
