package io.sluice.node.model.stream;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Brings the records of a stream or the messages of a queue to a queue of the same account or to a handler. Its
 * progress is a consumer group whose members are the nodes. For that group a queue is a stream of one shard.
 *
 * @param queueName the target; empty if there is a handler
 * @param filterPolicy empty for all records
 * @param secret signs the calls of a handler; in base64
 * @param lastError why the last delivery has failed; empty if it has not
 * @param owner the resource that it works for, which has its target
 * @param endedSteps the positions at which nodes were working on it when they ended; the newest few
 * @param link its remote end; the queue that {@code source} names is then the target of a pull
 * @param creator who has set it up or taken it over; absent in development mode, and before {@link Format#CREATORS}
 */
public record Pipe(
        @Proto("stream") ResourceId source,
        String account,
        @Proto("stream_name") String sourceName,
        String name,
        String queueName,
        String filterPolicy,
        boolean fromQueue,
        Optional<PipeHandler> handler,
        String secret,
        boolean paused,
        String lastError,
        Optional<PipeOwner> owner,
        List<Long> endedSteps,
        Optional<PipeLink> link,
        Optional<Creator> creator) {

    /** No group of users has such a name. */
    public static final String GROUP_PREFIX = "pipe:";

    /** The last error of a pipe that has a {@linkplain #rivalAmong rival}. */
    public static final String HAS_RIVAL = "paused, because a filter would delete messages that another pipe of this"
            + " queue should get; give each pipe a queue of its own, or remove the filters, and then resume it";

    /** The last error of a pipe that waits for the end of a restore. The rules compare it. */
    public static final String RESTORED = "paused by a restore";

    private static final int ENDED_STEPS_MAX = 16;

    /** The rules compare it, so a change takes a new format. */
    private static final String ENDED_TWICE =
            "paused, because two nodes have ended while they worked on the same batch";

    public Pipe {
        endedSteps = List.copyOf(endedSteps);
    }

    /** A pipe from a stream to a queue. */
    public Pipe(
            ResourceId stream, String account, String streamName, String name, String queueName, String filterPolicy) {
        this(
                stream,
                account,
                streamName,
                name,
                queueName,
                filterPolicy,
                false,
                Optional.empty(),
                "",
                false,
                "",
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** The pipe of a new resource. {@code id} is what its ARN ends with, and {@code name} what its creator calls it. */
    public static Pipe of(ResourceName id, String name, ResourceId stream, String streamName) {
        return new Pipe(
                stream,
                id.account(),
                streamName,
                PipeOwner.prefix(id.kind()) + name,
                "",
                "",
                false,
                Optional.empty(),
                "",
                false,
                "",
                Optional.of(new PipeOwner(id.kind(), id.name(), 1)),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    public Optional<ResourceName> ownerName() {
        return owner.map(resource -> new ResourceName(resource.kind(), account, resource.id()));
    }

    public boolean isOf(ResourceKind kind) {
        return owner.filter(resource -> resource.kind() == kind).isPresent();
    }

    /** Whether it reads the direct puts of a delivery stream. That stream is named like the pipe. */
    public boolean ownsSource() {
        return owner.isPresent() && sourceName.equals(name);
    }

    /** Whether it calls a handler, a bucket, an HTTP endpoint or a remote queue. */
    public boolean leavesCluster() {
        return handler.isPresent()
                || link.isPresent()
                || isOf(ResourceKind.DELIVERY_STREAM)
                || isOf(ResourceKind.CHANNEL);
    }

    /** Whether it brings records or their references to a queue, which keeps a {@link Cursor} for each shard. */
    public boolean fillsQueue() {
        return !fromQueue && !leavesCluster();
    }

    /** Whether both have a handler, both a queue, both pull or both push. */
    public boolean hasKindOf(Pipe other) {
        return handler.isPresent() == other.handler.isPresent()
                && link.map(PipeLink::pulls).equals(other.link.map(PipeLink::pulls));
    }

    /** Another pipe that takes messages from the same queue, if either has a filter, which deletes the other's. */
    public Optional<Pipe> rivalAmong(List<Pipe> pipes) {
        return pipes.stream()
                .filter(other -> other.source.equals(source) && !other.name.equals(name))
                .filter(other -> takesMessages() && other.takesMessages())
                .filter(other -> !filterPolicy.isEmpty() || !other.filterPolicy.isEmpty())
                .findFirst();
    }

    private boolean takesMessages() {
        return fromQueue && !link.map(PipeLink::pulls).orElse(false);
    }

    /** The format that its settings need. */
    public int formatMin() {
        return Creator.formatMin(creator);
    }

    public Pipe withVersion(long version) {
        return new Pipe(
                source,
                account,
                sourceName,
                name,
                queueName,
                filterPolicy,
                fromQueue,
                handler,
                secret,
                paused,
                lastError,
                owner.map(resource -> new PipeOwner(resource.kind(), resource.id(), version)),
                endedSteps,
                link,
                creator);
    }

    public ResourceName sourceResource() {
        return new ResourceName(fromQueue ? ResourceKind.QUEUE : ResourceKind.STREAM, account, sourceName);
    }

    public Pipe withState(boolean isPaused, String error) {
        return new Pipe(
                source,
                account,
                sourceName,
                name,
                queueName,
                filterPolicy,
                fromQueue,
                handler,
                secret,
                isPaused,
                error,
                owner,
                endedSteps,
                link,
                creator);
    }

    /** This pipe with the target, the filter and the creator of another, and perhaps its secret. */
    public Pipe withSettingsOf(Pipe other, boolean withSecret) {
        return new Pipe(
                source,
                account,
                sourceName,
                name,
                other.queueName,
                other.filterPolicy,
                fromQueue,
                other.handler,
                withSecret ? other.secret : secret,
                paused,
                lastError,
                owner,
                endedSteps,
                other.link,
                other.creator.or(() -> creator));
    }

    /** This pipe on behalf of somebody else, if anybody is given. */
    public Pipe takenOverBy(Optional<Creator> other) {
        return new Pipe(
                source,
                account,
                sourceName,
                name,
                queueName,
                filterPolicy,
                fromQueue,
                handler,
                secret,
                paused,
                lastError,
                owner,
                endedSteps,
                link,
                other.or(() -> creator));
    }

    /** Whether the two differ at most in their pause, their last error and their ended steps. */
    public boolean hasSettingsOf(Pipe other) {
        return withState(other.paused, other.lastError)
                .withEndedSteps(other.endedSteps)
                .equals(other);
    }

    /** Notes that a node has ended at a position. The second time pauses the pipe. */
    public Pipe afterEndAt(long position) {
        if (endedSteps.contains(position)) {
            return withState(true, ENDED_TWICE);
        }
        List<Long> steps = new ArrayList<>(endedSteps);
        steps.add(position);
        return withEndedSteps(steps.subList(Math.max(0, steps.size() - ENDED_STEPS_MAX), steps.size()));
    }

    /** Whether {@link #afterEndAt} has paused it, and no user. */
    public boolean isPausedAfterEnds() {
        return paused && lastError.equals(ENDED_TWICE);
    }

    /** Whether a restore has paused it, and no user. */
    public boolean isPausedByRestore() {
        return paused && lastError.equals(RESTORED);
    }

    /** Whether a fault has paused it, and no user. */
    public boolean isHalted() {
        return isPausedAfterEnds() || (paused && lastError.equals(HAS_RIVAL));
    }

    private Pipe withEndedSteps(List<Long> steps) {
        return new Pipe(
                source,
                account,
                sourceName,
                name,
                queueName,
                filterPolicy,
                fromQueue,
                handler,
                secret,
                paused,
                lastError,
                owner,
                steps,
                link,
                creator);
    }

    public String group() {
        return GROUP_PREFIX + name;
    }

    /**
     * A delivery cursor that a queue keeps for one shard of a pipe.
     *
     * @param group the id of the pipe's consumer group, or since a reset the {@link ShardLease#cursorId}
     * @param aggregated whether it counts the user records of aggregates and the parts of large records, and not whole
     *     records
     */
    public record Cursor(long group, int shard, boolean aggregated) {
        /** Room for the user records of one record. */
        private static final int SUB_SEQUENCE_BITS = 18;

        private static final long AGGREGATED = 1L << 31;

        public Cursor(long group, int shard) {
            this(group, shard, false);
        }

        public static Cursor of(long number) {
            return new Cursor(number >>> Integer.SIZE, (int) (number & (AGGREGATED - 1)), (number & AGGREGATED) != 0);
        }

        public long number() {
            return group << Integer.SIZE | (aggregated ? AGGREGATED : 0) | shard;
        }

        /** The number of the first item that is made of a record. */
        public long firstItemOf(long record) {
            return aggregated ? record << SUB_SEQUENCE_BITS : record;
        }
    }
}
