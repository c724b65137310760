package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.SizePosition;
import java.util.Optional;

/** Queries of every tablet, whatever it stores. */
public sealed interface TabletQuery extends Query {

    /** Lists the work that a new leader of the tablet must continue. Replies with {@link TabletReply.Unfinished}. */
    record Unfinished() implements TabletQuery {}

    /**
     * Reads the first outbox messages for another tablet. Replies with {@link TabletReply.OutboxBatch}.
     *
     * @param bytesMax total payload in bytes; the first message is returned whatever its size
     */
    record Outbox(TabletId to, @Proto("parcels_max") int messagesMax, int bytesMax) implements TabletQuery {}

    /** Searches for encrypted rows, from a position on; the first is 0 and no bytes. */
    record KeyUses(int table, Bytes from) implements TabletQuery {

        @Override
        public boolean scans() {
            return true;
        }
    }

    /** Reads what all resources of the tablet store, or only one. Replies with {@link TabletReply.Sizes}. */
    record Sizes(SizePosition from, Optional<ResourceId> only) implements TabletQuery {
        @Override
        public Optional<ResourceId> addressee() {
            return only;
        }
    }

    /** Replies with {@link TabletReply.RelocationStatus}. */
    record DescribeRelocation(long number, ResourceId resource) implements TabletQuery {
        @Override
        public int formatMin() {
            return Format.RELOCATIONS;
        }
    }
}
