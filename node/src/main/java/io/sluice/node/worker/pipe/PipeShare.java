package io.sluice.node.worker.pipe;

import io.sluice.api.v1.ConsumeStreamResponse;

/** What the group of a pipe has given to this node: shards of a stream, or a queue. Confined to its executor. */
public interface PipeShare {
    void accept(ConsumeStreamResponse response);

    /** Whether this node may take batches. */
    boolean mayDeliver();

    /** How many records a page may have. */
    default int recordsMax() {
        return 1;
    }

    /** How many shards may be read at a time. */
    default int readsMax() {
        return 0;
    }

    /** The session has ended, and will answer no checkpoint. */
    default void ended() {}

    /** A queue counts as one shard without records, so that one node at a time runs its pipe. */
    final class OfQueue implements PipeShare {
        private boolean owned;

        @Override
        public void accept(ConsumeStreamResponse response) {
            if (response.hasAssigned() || response.hasLost()) {
                owned = response.hasAssigned();
            }
        }

        @Override
        public boolean mayDeliver() {
            return owned;
        }
    }
}
