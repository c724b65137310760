package io.sluice.node.worker.pipe;

import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.Pipe;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * What the source and the sink of one pipe work with on this node.
 *
 * @param owner the delivery stream, channel or queue on a stream that the pipe belongs to
 * @param serial runs all steps of the pipe, one at a time
 * @param clockNanos monotonic
 * @param permissions empty in development mode
 */
public record PipeContext(
        GroupServices services,
        Pipe pipe,
        Optional<OwnedPipe> owner,
        LocatedResource source,
        ShardFollower shards,
        PipeHealth health,
        RunningSteps steps,
        Executor serial,
        LongSupplier clockNanos,
        Optional<WorkPermissions> permissions) {
    public long nowNanos() {
        return clockNanos.getAsLong();
    }

    /** The cluster's time. */
    public long nowMillis() {
        return services.parts().clockMillis().getAsLong();
    }

    public OwnedPipe owned() {
        return owner.orElseThrow();
    }

    /** Notes that the pipe works on a position, until the result is closed. */
    public RunningSteps.Step beginStep(long position) {
        return steps.begin(pipe, position);
    }
}
