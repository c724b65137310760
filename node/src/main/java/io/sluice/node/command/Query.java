package io.sluice.node.command;

import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import java.util.Optional;

/** Everything that a tablet can be asked without a change. A reply reflects a single applied index. */
public sealed interface Query
        permits CatalogQuery, TabletQuery, QueueQuery, TopicQuery, ConsumerQuery, ItemQuery, StreamQuery {

    /**
     * Lowest format of a tablet that may be asked this query. Override it only in a query that nodes of the last
     * release do not know.
     */
    default int formatMin() {
        return Format.LOWEST_SERVED;
    }

    /**
     * True if the query may scan many rows. It then runs on a snapshot in another thread instead of between two
     * entries.
     */
    default boolean scans() {
        return false;
    }

    /** See {@link Command#addressee}. */
    default Optional<ResourceId> addressee() {
        return Optional.empty();
    }
}
