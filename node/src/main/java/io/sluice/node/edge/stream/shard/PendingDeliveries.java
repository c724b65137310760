package io.sluice.node.edge.stream.shard;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.ResourceSettings;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.Format;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardLease;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Guards the records that pipes have not delivered yet. A deletion waits for their checkpoints, and has Firehose
 * write at once, whatever the interval. Its last look comes after it has sealed the shards against puts.
 */
public record PendingDeliveries(ServiceParts parts, PipeResources resources) {
    /** How long one call waits at most, and for how long it makes batches end at once. */
    private static final long WAIT_MILLIS = 15_000;

    /** Outlasts the wait and the deletion that follows it. */
    private static final long SEAL_MILLIS = 2 * WAIT_MILLIS;

    private static final long ROUND_MILLIS = 250;

    /** For a shard that cannot be measured now, such as an archived one. */
    private static final StreamReply.Lag UNKNOWN = new StreamReply.Lag(0, 1, Long.MAX_VALUE);

    /** What a pipe has not delivered of one shard. */
    private record Backlog(Pipe pipe, ShardLease lease, StreamReply.Lag lag) {
        String key() {
            return pipe.name() + " " + lease.shard();
        }
    }

    /** Completes when a stream may be deleted. If that is forced, it never fails. */
    public CompletableFuture<Void> finishStream(ApiCall call, ResourceId stream, boolean forced) {
        return new Wait(
                        call,
                        pipe -> pipe.source().equals(stream),
                        true,
                        forced,
                        "set EnforceConsumerDeletion (--force)")
                .begin();
    }

    /** The same for a delivery stream or a channel. */
    public CompletableFuture<Void> finishDelivery(ApiCall call, ResourceName id, boolean forced) {
        String wayOut = id.kind() == ResourceKind.CHANNEL
                ? "reset its consumer group to latest"
                : "set AllowForceDelete (--force)";
        return new Wait(call, pipe -> pipe.ownerName().equals(Optional.of(id)), false, forced, wayOut).begin();
    }

    /** Fails if a record that waits would expire under this retention. */
    public CompletableFuture<Void> requireKept(ApiCall call, ResourceId stream, int hours) {
        return pipes(call, pipe -> pipe.source().equals(stream))
                .thenCompose(pipes -> backlogs(call, pipes))
                .thenAccept(all -> {
                    for (Backlog one : all) {
                        if (one.lag().ageMillis() >= TimeUnit.HOURS.toMillis(hours)) {
                            throw new ApiFailure(
                                    ErrorShape.RESOURCE_IN_USE,
                                    "The pipe " + one.pipe().name() + " has not delivered records that are older than "
                                            + hours
                                            + " hours. Let it catch up first, or reset its consumer group past them.");
                        }
                    }
                });
    }

    private CompletableFuture<List<Pipe>> pipes(ApiCall call, Predicate<Pipe> chosen) {
        return resources
                .routing()
                .query(call, TabletId.CATALOG, new ConsumerQuery.ListPipes())
                .thenApply(reply -> ((ConsumerReply.Pipes) reply)
                        .pipes().stream().filter(chosen).toList());
    }

    private CompletableFuture<List<Backlog>> backlogs(ApiCall call, List<Pipe> pipes) {
        List<Backlog> all = new ArrayList<>();
        return Futures.inOrder(pipes, pipe -> backlogs(call, pipe).thenAccept(all::addAll))
                .thenApply(done ->
                        all.stream().filter(one -> one.lag().records() > 0).toList());
    }

    /** The map is read last, so that it has every shard of the leases that is not archived or expired. */
    private CompletableFuture<List<Backlog>> backlogs(ApiCall call, Pipe pipe) {
        StreamRouting routing = resources.routing();
        LocatedResource stream = sourceOf(pipe);
        return routing.query(call, TabletId.CATALOG, new ConsumerQuery.Describe(pipe.source(), pipe.group()))
                .thenApply(reply ->
                        StreamErrors.expect(ConsumerReply.Described.class, reply, stream.name()).leases().stream()
                                .filter(lease -> lease.state() != LeaseState.DONE)
                                .toList())
                .thenCompose(leases -> routing.maps()
                        .load(stream, call.deadlineNanos())
                        .thenCompose(map -> Futures.map(
                                leases,
                                lease -> lag(call, map, lease).thenApply(lag -> new Backlog(pipe, lease, lag)))));
    }

    private static LocatedResource sourceOf(Pipe pipe) {
        return new LocatedResource(pipe.sourceResource(), pipe.source(), TabletId.CATALOG);
    }

    private CompletableFuture<Void> seal(ApiCall call, LocatedResource stream) {
        StreamRouting routing = resources.routing();
        Command seal = new StreamCommand.Seal(stream.id(), SEAL_MILLIS);
        return routing.maps()
                .load(stream, call.deadlineNanos())
                .thenCompose(map -> Futures.each(
                        map.definition().revision().tablets(),
                        tablet -> routing.execute(call, tablet, RequestId.NONE, seal)
                                .thenAccept(reply -> StreamErrors.expect(Reply.Done.class, reply, stream.name()))));
    }

    private CompletableFuture<StreamReply.Lag> lag(ApiCall call, ShardMap map, ShardLease lease) {
        if (!map.has(lease.shard())) {
            return CompletableFuture.completedFuture(UNKNOWN);
        }
        return resources
                .routing()
                .query(
                        call,
                        map.tabletOf(lease.shard()),
                        new StreamQuery.Lag(map.stream().id(), lease.shard(), lease.next()))
                .thenApply(reply -> reply instanceof StreamReply.Lag lag ? lag : UNKNOWN);
    }

    /** One call's wait. It measures in rounds, one after the other, and a round that fails is simply repeated. */
    private final class Wait {
        private final ApiCall call;
        private final Predicate<Pipe> chosen;
        private final boolean deletesStream;
        private final boolean forced;
        private final String wayOut;
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        /** Where the shards with a backlog ended in the first round. */
        private final Map<String, Long> ends = new HashMap<>();

        private boolean measured;
        private volatile boolean sealed;
        private ApiFailure refusal = new ApiFailure(
                ErrorShape.SERVICE_UNAVAILABLE, "It is not known yet whether all records are delivered. Try again.");

        Wait(ApiCall call, Predicate<Pipe> chosen, boolean deletesStream, boolean forced, String wayOut) {
            this.call = call;
            this.chosen = chosen;
            this.deletesStream = deletesStream;
            this.forced = forced;
            this.wayOut = wayOut;
        }

        /** Leaves a quarter of the call's time for the deletion itself. */
        CompletableFuture<Void> begin() {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(call.deadlineNanos() - System.nanoTime());
            after(Math.min(WAIT_MILLIS, leftMillis * 3 / 4), this::giveUp);
            round();
            return call.await(done);
        }

        private void round() {
            if (!done.isDone()) {
                var unused = pipes(call, chosen)
                        .thenCompose(this::measure)
                        .whenComplete((flushed, thrown) -> after(ROUND_MILLIS, this::round));
            }
        }

        private CompletableFuture<Void> measure(List<Pipe> pipes) {
            return backlogs(call, pipes).thenApply(this::awaited).thenCompose(left -> {
                if (!left.isEmpty()) {
                    return done.isDone() ? CompletableFuture.allOf() : flush(left);
                }
                if (mustSeal(pipes)) {
                    return seal(call, sourceOf(pipes.get(0))).thenCompose(all -> {
                        sealed = true;
                        return measure(pipes);
                    });
                }
                done.complete(null);
                return CompletableFuture.allOf();
            });
        }

        private boolean mustSeal(List<Pipe> pipes) {
            return !sealed
                    && !forced
                    && !done.isDone()
                    && pipes.stream().anyMatch(this::losesRecords)
                    && resources.routing().catalogFormat() >= Format.SEALED_SHARDS;
        }

        private boolean losesRecords(Pipe pipe) {
            return deletesStream || pipe.ownsSource();
        }

        /** A stream that stays keeps what arrives during the call. */
        private synchronized List<Backlog> awaited(List<Backlog> all) {
            if (!measured) {
                all.forEach(
                        one -> ends.put(one.key(), one.lag().first() + one.lag().records()));
                measured = true;
            }
            List<Backlog> left = all.stream()
                    .filter(one -> losesRecords(one.pipe()) || isOld(one))
                    .filter(one -> !(forced && one.pipe().paused()))
                    .toList();
            Optional<Backlog> paused =
                    left.stream().filter(one -> one.pipe().paused()).findFirst();
            if (!left.isEmpty()) {
                refusal = refusal(paused.orElse(left.get(0)).pipe(), left);
                paused.ifPresent(any -> giveUp());
            }
            return left;
        }

        private boolean isOld(Backlog one) {
            return one.lag().first() < ends.getOrDefault(one.key(), 0L);
        }

        /** A delivery that is only busy gives an error that clients retry. */
        private ApiFailure refusal(Pipe pipe, List<Backlog> left) {
            List<Backlog> own =
                    left.stream().filter(one -> one.pipe().equals(pipe)).toList();
            String cause = pipe.paused()
                    ? "it is paused"
                    : own.stream().noneMatch(this::isOld) ? "new ones still arrive" : pipe.lastError();
            return new ApiFailure(
                    cause.isEmpty() ? ErrorShape.SERVICE_UNAVAILABLE : ErrorShape.RESOURCE_IN_USE,
                    "The pipe " + pipe.name() + " has not delivered "
                            + own.stream().mapToLong(one -> one.lag().records()).sum() + " records yet"
                            + (cause.isEmpty() ? "" : ": " + cause) + ". Try again when it has, or " + wayOut
                            + " to give them up.");
        }

        private synchronized void giveUp() {
            if (forced) {
                done.complete(null);
            } else {
                done.completeExceptionally(refusal);
            }
        }

        /** New settings restart a pipe's workers, so they are stored only for a batch that would otherwise wait. */
        private CompletableFuture<Void> flush(Collection<Backlog> left) {
            long nowMillis = parts.clockMillis().getAsLong();
            Map<ResourceName, Long> arrivals = new HashMap<>();
            left.stream()
                    .filter(one -> one.pipe().isOf(ResourceKind.DELIVERY_STREAM)
                            || one.pipe().isOf(ResourceKind.CHANNEL))
                    .filter(one -> one.lease().plan().isEmpty())
                    .forEach(one -> arrivals.merge(
                            one.pipe().ownerName().orElseThrow(),
                            nowMillis - one.lag().ageMillis(),
                            Math::max));
            return Futures.each(
                    arrivals.entrySet(),
                    arrival -> resources
                            .findPermitted(call, arrival.getKey())
                            .thenCompose(owned -> arrival.getValue() <= ResourceSettings.flushUntilMillis(owned)
                                    ? CompletableFuture.completedFuture(null)
                                    : resources.update(
                                            call,
                                            owned,
                                            "",
                                            owned.resource().current().version(),
                                            ResourceSettings.flushingUntil(nowMillis + WAIT_MILLIS, owned))));
        }

        private void after(long millis, Runnable task) {
            var unused = parts.timer().schedule(task, millis, TimeUnit.MILLISECONDS);
        }
    }
}
