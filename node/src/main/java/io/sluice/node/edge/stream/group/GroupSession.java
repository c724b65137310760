package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.CheckpointResult;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardLease;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One member of a consumer group, from its joining to its end: follows its leases and stores its checkpoints. What
 * changes it runs on {@code serial}.
 */
public final class GroupSession {
    public static final int TICK_MILLIS = 250;
    public static final int TIMEOUT_MILLIS_MIN = 3_000;

    private static final long HAND_OVER_MILLIS = 10_000;

    private final GroupServices services;
    private final ShardReleases releases;
    private final LocatedResource stream;
    private final ConsumerCommand.Join join;
    private final SessionPeer peer;
    private final Executor serial;
    private final ShardPolls polls;
    private final Map<Lease, OwnedShard> shards = new LinkedHashMap<>();
    private long groupId;
    private long version;
    private long ageMillis;
    private long confirmedMillis;
    private boolean refreshing;
    private volatile boolean ended;

    /** {@code join} has been applied. */
    GroupSession(
            GroupServices services,
            ShardReleases releases,
            LocatedResource stream,
            ConsumerCommand.Join join,
            SessionPeer peer,
            Executor serial) {
        this.services = services;
        this.releases = releases;
        this.stream = stream;
        this.join = join;
        this.peer = peer;
        this.serial = serial;
        this.polls = new ShardPolls(services, stream, join.group(), peer, serial);
    }

    public static ApiError unavailable(String why) {
        return new ApiError(ErrorShape.SERVICE_UNAVAILABLE, why + " Join again.");
    }

    long memberId() {
        return join.member().id();
    }

    /** Where a queue notes what it has got under a lease that this member holds. */
    public Pipe.Cursor cursor(Lease lease) {
        return held(lease).orElseThrow().cursor(groupId);
    }

    public LocatedResource stream() {
        return stream;
    }

    boolean hasEnded() {
        return ended;
    }

    public boolean holds(Lease lease) {
        return held(lease).isPresent();
    }

    public void poll(Lease lease) {
        held(lease).filter(OwnedShard::poll).ifPresent(polls::add);
    }

    /** Lets the next poll begin at a record that was sent before. */
    public void rewind(Lease lease, long number) {
        held(lease).ifPresent(shard -> shard.rewind(number));
    }

    /** Lets a checkpoint finish a closed shard whose records are gone without having been sent. */
    public void skipToEnd(Lease lease, long end) {
        held(lease).ifPresent(shard -> shard.skipToEnd(end));
    }

    /** Number of the record with which the next poll begins; 0 for the oldest, or if the shard is lost. */
    public long next(Lease lease) {
        return held(lease).map(shard -> shard.position().next()).orElse(0L);
    }

    /** The plan that was open when the shard was assigned. */
    public Optional<BatchPlan> inheritedPlan(Lease lease) {
        return held(lease).flatMap(OwnedShard::inheritedPlan);
    }

    /**
     * Logs a plan, and tells whether it was accepted. Without a reply the plan may exist or not, so the session ends,
     * and the next owner reads the lease.
     */
    public void plan(Lease lease, BatchPlan plan, Consumer<Boolean> accepted) {
        held(lease)
                .ifPresentOrElse(
                        shard -> when(
                                services.execute(new ConsumerCommand.PlanBatch(
                                        stream.id(),
                                        join.group(),
                                        memberId(),
                                        lease.getFencingNumber(),
                                        shard.position().shard(),
                                        plan)),
                                reply -> accepted.accept(reply instanceof Reply.Done)),
                        () -> accepted.accept(false));
    }

    /** Gives up a shard at its last checkpoint. */
    public void release(Lease lease) {
        checkpoint(ShardCheckpoint.newBuilder().setLease(lease).setRelease(true).build(), CompletableFuture::allOf);
    }

    public void resume() {
        polls.resume();
    }

    /** Stores a checkpoint after {@code before} has succeeded, and sends the result. A failure ends the session. */
    public void checkpoint(ShardCheckpoint request, Supplier<CompletableFuture<?>> before) {
        held(request.getLease())
                .ifPresentOrElse(
                        shard -> when(
                                store(shard, request, before),
                                reply -> answer(request, reply instanceof Reply.Rejected)),
                        () -> answer(request, true));
    }

    private CompletableFuture<Reply> store(
            OwnedShard shard, ShardCheckpoint request, Supplier<CompletableFuture<?>> before) {
        LeaseState kept = request.getRelease() ? LeaseState.FREE : LeaseState.OWNED;
        ConsumerCommand.Checkpoint command = new ConsumerCommand.Checkpoint(
                stream.id(),
                join.group(),
                memberId(),
                shard.lease().getFencingNumber(),
                shard.after(request, stream.id()),
                request.getEndOfShard() ? LeaseState.DONE : kept);
        if (command.after() != LeaseState.OWNED) {
            shard.release();
        }
        return shard.inOrder(() -> before.get().thenCompose(done -> execute(command)), serial);
    }

    private CompletableFuture<Reply> execute(ConsumerCommand.Checkpoint command) {
        return command.after() != LeaseState.OWNED ? releases.release(command) : services.execute(command);
    }

    private void answer(ShardCheckpoint request, boolean fenced) {
        if (fenced) {
            services.meters().fenced().increment();
        }
        peer.send(ConsumeStreamResponse.newBuilder()
                .setCheckpointed(CheckpointResult.newBuilder()
                        .setCheckpoint(request.toBuilder().clearFailure())
                        .setFenced(fenced))
                .build());
    }

    /** Time is counted in ticks, so that a pause of this node ends nothing. Any thread. */
    void tick() {
        serial.execute(() -> {
            ageMillis += TICK_MILLIS;
            // A session outlasts an election, but not a node that is cut off.
            if (ageMillis - confirmedMillis > join.member().timeoutMillis() + services.electionMillis()) {
                end(unavailable("This node cannot reach the leader of the catalog."));
            }
            for (OwnedShard shard : shards.values()) {
                if (shard.isHeldSinceRevoked(ageMillis - HAND_OVER_MILLIS)) {
                    lose(shard);
                    when(
                            store(
                                    shard,
                                    ShardCheckpoint.newBuilder()
                                            .setRelease(true)
                                            .build(),
                                    CompletableFuture::allOf),
                            reply -> {});
                }
            }
        });
    }

    /** The leader has heard of this member, and told the version of its group. Any thread. */
    void confirm(long newest) {
        serial.execute(() -> {
            confirmedMillis = ageMillis;
            if (newest == 0 || newest > version) {
                refresh();
            }
        });
    }

    void refresh() {
        if (refreshing || ended) {
            return;
        }
        refreshing = true;
        var unused = services.routing()
                .query(
                        services.step(),
                        TabletId.CATALOG,
                        new ConsumerQuery.Assignment(stream.id(), join.group(), memberId()))
                .whenCompleteAsync(
                        (reply, thrown) -> {
                            refreshing = false;
                            if (thrown != null || ended) {
                                return;
                            }
                            if (reply instanceof ConsumerReply.Described found
                                    && !found.group().members().isEmpty()) {
                                follow(found);
                            } else {
                                end(unavailable("The member has timed out, another has taken its name, or the"
                                        + " stream is gone."));
                            }
                        },
                        serial);
    }

    private void follow(ConsumerReply.Described found) {
        groupId = found.group().id();
        version = found.group().version();
        Set<Lease> current = found.leases().stream().map(OwnedShard::leaseOf).collect(Collectors.toSet());
        shards.values().stream()
                .filter(shard -> !current.contains(shard.lease()))
                .forEach(this::lose);
        shards.keySet().retainAll(current);
        for (ShardLease stored : found.leases()) {
            Lease lease = OwnedShard.leaseOf(stored);
            OwnedShard shard = shards.get(lease);
            if (shard == null) {
                shard = new OwnedShard(stored);
                shards.put(lease, shard);
                peer.send(ConsumeStreamResponse.newBuilder().setAssigned(lease).build());
            }
            if (stored.state() == LeaseState.REVOKING && shard.takesRecords()) {
                shard.revoke(ageMillis);
                peer.send(ConsumeStreamResponse.newBuilder().setRevoking(lease).build());
            }
        }
    }

    private void lose(OwnedShard shard) {
        if (shard.release()) {
            peer.send(ConsumeStreamResponse.newBuilder().setLost(shard.lease()).build());
        }
    }

    /** Leaves the group. If that fails, the leader misses the heartbeats. */
    public CompletableFuture<?> leave() {
        if (ended) {
            return CompletableFuture.allOf();
        }
        ended = true;
        shards.values().forEach(OwnedShard::release);
        polls.release();
        return services.execute(new ConsumerCommand.Leave(stream.id(), join.group(), memberId()));
    }

    void end(ApiError reason) {
        if (!ended) {
            var unused = leave();
            peer.ended(reason);
        }
    }

    private Optional<OwnedShard> held(Lease lease) {
        return Optional.ofNullable(shards.get(lease)).filter(shard -> !shard.isReleased());
    }

    private void when(CompletableFuture<Reply> step, Consumer<Reply> then) {
        var unused = step.whenCompleteAsync(
                (reply, thrown) -> {
                    if (thrown != null) {
                        end(Failures.error(thrown));
                    } else if (!ended) {
                        then.accept(reply);
                    }
                },
                serial);
    }
}
