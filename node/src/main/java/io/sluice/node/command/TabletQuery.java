package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.TabletId;

/** Queries of every tablet, whatever it stores. */
public sealed interface TabletQuery extends Query {

    <T, R> R accept(Rules<T, R> rules, T read);

    /** Visitor with one rule per query. */
    interface Rules<T, R> {
        R unfinished(Unfinished query, T read);

        R outbox(Outbox query, T read);
    }

    /** Lists the work that a new leader of the tablet must continue. Replies with {@link TabletReply.Unfinished}. */
    record Unfinished() implements TabletQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.unfinished(this, read);
        }
    }

    /**
     * Reads the first outbox messages for another tablet. Replies with {@link TabletReply.OutboxBatch}.
     *
     * @param bytesMax total payload in bytes; the first message is returned whatever its size
     */
    record Outbox(TabletId to, @Proto("parcels_max") int messagesMax, int bytesMax) implements TabletQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.outbox(this, read);
        }
    }
}
