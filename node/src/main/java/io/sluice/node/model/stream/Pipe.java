package io.sluice.node.model.stream;

import io.sluice.node.model.Creator;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Brings the records of a stream or the messages of a queue to a target. Its progress is a consumer group whose members
 * are the nodes. For that group a queue is a stream of one shard.
 *
 * @param lastError why the last delivery has failed; empty if it has not
 * @param endedSteps the positions at which nodes were working on it when they ended; the newest few
 * @param creator who has set it up or taken it over; absent in development mode, and before {@link Format#CREATORS}
 */
public record Pipe(
        String account,
        String name,
        PipeRoute route,
        boolean paused,
        String lastError,
        List<Long> endedSteps,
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

    /** A new pipe that runs, and has no creator. */
    public static Pipe of(String account, String name, PipeRoute route) {
        return new Pipe(account, name, route, false, "", List.of(), Optional.empty());
    }

    /** The pipe of a new resource. {@code id} is what its ARN ends with, and {@code name} what its creator calls it. */
    public static Pipe of(ResourceName id, String name, ResourceId stream, String streamName) {
        var route = new PipeRoute.FromStream(stream, streamName, new PipeOwner(id.kind(), id.name(), 1));
        return of(id.account(), PipeOwner.prefix(id.kind()) + name, route);
    }

    public ResourceId source() {
        return route.source();
    }

    public String sourceName() {
        return route.sourceName();
    }

    public PipeTarget target() {
        return route.target();
    }

    /** The resource that it works for. */
    public Optional<PipeOwner> owner() {
        return target() instanceof PipeOwner owner ? Optional.of(owner) : Optional.empty();
    }

    public Optional<ResourceName> ownerName() {
        return owner().map(resource -> new ResourceName(resource.kind(), account, resource.id()));
    }

    public boolean isOf(ResourceKind kind) {
        return owner().filter(resource -> resource.kind() == kind).isPresent();
    }

    /** Whether it reads the direct puts of a delivery stream. That stream is named like the pipe. */
    public boolean ownsSource() {
        return owner().isPresent() && sourceName().equals(name);
    }

    /** Whether it brings records or their references to a queue, which keeps a {@link Cursor} for each shard. */
    public boolean fillsQueue() {
        return route instanceof PipeRoute.FromStream && !target().leavesCluster();
    }

    /** Another pipe that takes messages from the same queue, if either has a filter, which deletes the other's. */
    public Optional<Pipe> rivalAmong(List<Pipe> pipes) {
        return pipes.stream()
                .filter(other -> other.source().equals(source()) && !other.name.equals(name))
                .filter(other -> takesMessages() && other.takesMessages())
                .filter(other -> hasFilter() || other.hasFilter())
                .findFirst();
    }

    public boolean hasFilter() {
        return !target().filterPolicy().isEmpty();
    }

    /** Whether it receives from its queue, and deletes there. */
    public boolean takesMessages() {
        return route instanceof PipeRoute.FromQueue && !(target() instanceof PipeLink link && link.pulls());
    }

    /** The format that its settings need. */
    public int formatMin() {
        return Math.max(Creator.formatMin(creator), target().formatMin());
    }

    /** For the pipe of a resource. */
    public Pipe withVersion(long version) {
        PipeOwner before = owner().orElseThrow();
        return withTarget(new PipeOwner(before.kind(), before.id(), version));
    }

    public ResourceName sourceResource() {
        return new ResourceName(route.sourceKind(), account, sourceName());
    }

    public Pipe withState(boolean isPaused, String error) {
        return new Pipe(account, name, route, isPaused, error, endedSteps, creator);
    }

    /** This pipe with the target and the creator of another of its kind, and perhaps its secret. */
    public Pipe withSettingsOf(Pipe other, boolean withSecret) {
        return withTarget(withSecret ? other.target() : other.target().withSecretOf(target()))
                .takenOverBy(other.creator);
    }

    private Pipe withTarget(PipeTarget target) {
        return new Pipe(account, name, route.withTarget(target), paused, lastError, endedSteps, creator);
    }

    /** This pipe on behalf of somebody else, if anybody is given. */
    public Pipe takenOverBy(Optional<Creator> other) {
        return new Pipe(account, name, route, paused, lastError, endedSteps, other.or(() -> creator));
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
        return new Pipe(account, name, route, paused, lastError, steps, creator);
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
