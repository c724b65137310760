package io.sluice.node.worker.enqueue;

import com.google.common.collect.Lists;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.RecordReference;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.RecordRanges;
import io.sluice.node.edge.streamqueue.BackingQueue;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseEntry;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.node.worker.pipe.PipeContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Deletes the references to expired records from one queue behind a queue on a stream, also if nobody receives. The
 * queue's leader looks at the first ones once a minute. Confined to the pipe's executor.
 */
final class ExpiredReferences {
    private static final long ROUND_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** After so long it looks again whether this node leads the queue, or repeats a round that has failed. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int PAGE_MAX = Limits.BATCH_ENTRIES_MAX;
    private static final int PAGES_MAX = 200;
    private static final long LEASE_MILLIS = 30_000;

    /** A record in flight may still be acknowledged. */
    private static final BrowseFilter VISIBLE =
            new BrowseFilter(List.of(BrowsedState.VISIBLE), "", 0, Long.MAX_VALUE, "");

    private final PipeContext context;
    private final GroupServices services;
    private final NodeId self;
    private final BackingQueue backing;
    private final RecordRanges ranges;

    /** The oldest record of each shard that this round has met. */
    private final Map<Integer, CompletableFuture<Long>> oldest = new ConcurrentHashMap<>();

    private CompletableFuture<?> round = CompletableFuture.allOf();

    private long dueNanos;

    ExpiredReferences(PipeContext context, NodeId self, BackingQueue backing) {
        this.context = context;
        this.services = context.services();
        this.self = self;
        this.backing = backing;
        this.ranges = new RecordRanges(services, context.source());
        this.dueNanos = context.nowNanos();
    }

    void tick() {
        if (round.isDone() && context.nowNanos() - dueNanos >= 0) {
            dueNanos = context.nowNanos() + RETRY_NANOS;
            oldest.clear();
            round = backing.locate(
                            services.queues(), services.step(), context.owned().id())
                    .thenComposeAsync(
                            queue -> leads(queue)
                                    ? sweep(queue, PAGES_MAX)
                                            .thenRunAsync(
                                                    () -> dueNanos = context.nowNanos() + ROUND_NANOS, context.serial())
                                    : CompletableFuture.allOf(),
                            context.serial());
        }
    }

    private boolean leads(LocatedResource queue) {
        return services.parts().router().leaderOf(queue.tablet()).equals(Optional.of(self));
    }

    /** Only a received message can be deleted. Looking first keeps a queue without expired ones untouched. */
    private CompletableFuture<Void> sweep(LocatedResource queue, int pagesLeft) {
        var browse = new QueueQuery.Browse(
                queue.id(),
                VISIBLE,
                BrowseCursor.START,
                OptionalLong.empty(),
                PAGE_MAX,
                Integer.MAX_VALUE,
                PAGES_MAX * PAGE_MAX);
        var receive = new QueueCommand.Receive(queue.id(), PAGE_MAX, OptionalLong.of(LEASE_MILLIS), false);
        return services.queues()
                .query(services.step(), queue.tablet(), browse)
                .thenCompose(reply -> expiredAmong(
                        StreamErrors.expect(QueueReply.Browsed.class, reply, queue.name())
                                .messages(),
                        BrowseEntry::payload))
                .thenCompose(seen -> seen.isEmpty() || pagesLeft == 0
                        ? CompletableFuture.allOf()
                        : execute(queue, receive, QueueReply.Received.class)
                                .thenCompose(leased -> settle(queue, leased))
                                .thenCompose(done -> sweep(queue, pagesLeft - 1)));
    }

    /** The others return without using up an attempt. */
    private CompletableFuture<Void> settle(LocatedResource queue, QueueReply.Received leased) {
        return expiredAmong(leased.messages(), QueueReply.ReceivedOne::payload).thenCompose(found -> {
            List<Receipt> expired = Lists.transform(found, one -> new Receipt(one.sequence(), one.lease()));
            List<Receipt> others = leased.receipts().stream()
                    .filter(receipt -> !expired.contains(receipt))
                    .toList();
            var release = new QueueCommand.ChangeVisibility(
                    queue.id(), QueueCommand.VisibilityChange.releasing(others), true, "", true);
            return CompletableFuture.allOf(
                    execute(queue, release, QueueReply.Settled.class),
                    execute(queue, new QueueCommand.Delete(queue.id(), expired), QueueReply.Settled.class)
                            // A dead letter has been delivered.
                            .thenRun(() ->
                                    context.health().expired(backing == BackingQueue.RECORDS ? expired.size() : 0)));
        });
    }

    private <T> CompletableFuture<List<T>> expiredAmong(List<T> messages, Function<T, Bytes> payload) {
        return Futures.map(
                        messages,
                        one -> hasExpired(payload.apply(one))
                                .thenApply(gone -> Optional.of(one).filter(any -> gone)))
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList());
    }

    /** One whose key is lost tells nothing, and neither does a shard that is down. */
    private CompletableFuture<Boolean> hasExpired(Bytes payload) {
        try {
            RecordReference reference =
                    RecordReference.parse(payload, services.parts().cipher());
            return oldest.computeIfAbsent(reference.shard(), ranges::oldest)
                    .handle((first, thrown) -> thrown == null && reference.number() < first);
        } catch (UnreadableData e) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private <R extends Reply> CompletableFuture<R> execute(LocatedResource queue, QueueCommand command, Class<R> type) {
        RequestId id =
                services.parts().ids().fresh(ApiOperation.RECEIVE_MESSAGE).only();
        return services.queues()
                .execute(services.step(), queue, id, command)
                .thenApply(reply -> StreamErrors.expect(type, reply, queue.name()));
    }
}
