package io.sluice.node.machine;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.model.stream.ConsumerGroup;
import java.util.List;

/** A hint from the machine to the tablet's leader. Losing one costs time, never correctness: the rows tell the same. */
public sealed interface Effect {
    /** Whether replicas that do not lead act on it too. */
    default boolean concernsFollowers() {
        return this instanceof CatalogChanged || this instanceof ShardChanged;
    }

    /**
     * How many messages a resource can deliver after an entry; the last level per resource counts.
     *
     * @param visible messages that a receive can get now
     * @param limited true when messages are there and the resource's in-flight limit holds them back
     * @param dueMillis log time before which nothing more becomes visible or expires; {@link Long#MAX_VALUE} if nothing
     *     will
     * @param waitMillis how long polls of the resource wait unless they say otherwise
     * @param reason why nothing can be delivered although messages are there; a poll that gets nothing reports it
     */
    record Level(
            ResourceId resource, long visible, boolean limited, long dueMillis, long waitMillis, ThrottleReason reason)
            implements Effect {
        /** Level without a throttle reason. */
        public Level(ResourceId resource, long visible, boolean limited, long dueMillis, long waitMillis) {
            this(resource, visible, limited, dueMillis, waitMillis, ThrottleReason.NOTHING);
        }
    }

    /** A resource needs a sweep at a log time; {@link Long#MAX_VALUE} for never. */
    record Due(ResourceId resource, long millis) implements Effect {}

    /** The journal of a resource has records to deliver. */
    record Undelivered(ResourceId resource) implements Effect {}

    /** Deliveries wait for the outside endpoint of a subscription. */
    record Outbound(ResourceId resource, long subscription) implements Effect {}

    /**
     * A change in the catalog has not reached all tablets of a resource. The leader takes it over at a log time, which
     * is {@link Long#MAX_VALUE} once the change is complete.
     */
    record Unconfirmed(ResourceId resource, long millis) implements Effect {}

    /**
     * The logged idle time of a queue.
     *
     * @param periodMillis its ExpiresAfter; 0 if it no longer expires
     */
    record Idle(ResourceId resource, long periodMillis, long idleMillis, long version) implements Effect {}

    /** A resource is gone: waiting polls should end. */
    record Gone(ResourceId resource) implements Effect {}

    /** Outbox messages wait for a tablet. */
    record Outgoing(TabletId to) implements Effect {}

    /** Outputs have ended with their target, which was deleted before they arrived. */
    record OutputsDropped(ResourceName target, int count) implements Effect {}

    /**
     * A move out of a resource continues.
     *
     * @param nextMillis log time before which it does nothing; {@link Long#MAX_VALUE} when it waits for outbox messages
     *     to be delivered, or has ended
     */
    record Moving(ResourceId resource, long nextMillis) implements Effect {}

    /**
     * A resource has schedules.
     *
     * @param nextMillis log time before which none is due; {@link Long#MAX_VALUE} when there is none
     */
    record Scheduled(ResourceId resource, long nextMillis) implements Effect {}

    /** The catalog's rows changed; {@code names} are the resources that appeared or disappeared. */
    record CatalogChanged(List<ResourceName> names) implements Effect {}

    /** A shard has new records or was closed. Readers wait for it on every replica. */
    record ShardChanged(ResourceId resource, int shard) implements Effect {}

    /** The members or owners of a consumer group have changed. A deleted group has no members. */
    record GroupChanged(ResourceId resource, ConsumerGroup group) implements Effect {}
}
