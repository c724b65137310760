package io.sluice.node.leader.queue;

import io.sluice.node.model.Creator;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.browse.MoveEntry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Whether the schedules and moves of a queue may go on. The {@code edge} layer implements it, because only that layer
 * knows policies. The methods may read rows. A future fails if the answer cannot be had now.
 */
public interface QueuePermissions {
    /** For development mode. */
    QueuePermissions UNCHECKED = new QueuePermissions() {
        @Override
        public CompletableFuture<Boolean> maySend(TabletId tablet, ResourceId queue, Optional<Creator> creator) {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public CompletableFuture<Boolean> mayMove(TabletId tablet, ResourceId source, MoveEntry move) {
            return CompletableFuture.completedFuture(true);
        }
    };

    CompletableFuture<Boolean> maySend(TabletId tablet, ResourceId queue, Optional<Creator> creator);

    CompletableFuture<Boolean> mayMove(TabletId tablet, ResourceId source, MoveEntry move);
}
