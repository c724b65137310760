package io.sluice.node.command;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.List;

/** Replies of every tablet, whatever it stores. */
public sealed interface TabletReply extends Reply {
    @Override
    default <R> R match(Cases<R> cases) {
        return cases.tablet(this);
    }

    <R> R accept(Visitor<R> visitor);

    /** One method per reply. */
    interface Visitor<R> {
        R accepted(Accepted reply);

        R unfinished(Unfinished reply);

        R messages(OutboxBatch reply);
    }

    /**
     * What was refused: sequences of outbox messages, or ids of the targets of a delivery. The others have been
     * accepted, now or earlier.
     */
    record Accepted(List<Long> refused) implements TabletReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.accepted(this);
        }

        public Accepted {
            refused = List.copyOf(refused);
        }
    }

    /** A resource with an active move task or with schedules, and the log time of its next step. */
    record PendingWork(ResourceId resource, long nextMillis) {}

    /** Work that a new leader continues: tablets with waiting outbox messages, move tasks, and schedules. */
    record Unfinished(List<TabletId> destinations, List<PendingWork> moving, List<PendingWork> scheduled)
            implements TabletReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.unfinished(this);
        }

        public Unfinished {
            destinations = List.copyOf(destinations);
            moving = List.copyOf(moving);
            scheduled = List.copyOf(scheduled);
        }
    }

    /** Outbox messages for one tablet. Their sequences are consecutive, starting at {@code first}. */
    record OutboxBatch(long first, List<OutboxMessage> messages) implements TabletReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.messages(this);
        }

        public OutboxBatch {
            messages = List.copyOf(messages);
        }
    }
}
