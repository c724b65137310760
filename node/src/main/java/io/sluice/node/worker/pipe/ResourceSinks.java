package io.sluice.node.worker.pipe;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.model.stream.OwnedPipe;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Opens the sinks of the pipes that work for a resource.
 *
 * @param references for queues on streams
 * @param deliveries for delivery streams and channels
 */
public record ResourceSinks(Function<Context, Sink<ShardRecord>> references, Function<Context, PlanSink> deliveries) {
    /** One such pipe on this node. The id of its consumer group is known once it has a shard. */
    public record Context(
            GroupServices services,
            OwnedPipe owned,
            LocatedResource stream,
            LongSupplier groupId,
            PipeHealth health,
            Executor serial) {}
}
