package io.sluice.node.edge.stream;

import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * GetRecords. Records come from this node's replica, so a backlog does not travel between nodes. If they do not fill
 * the response, the leader adds the rest: a reader always sees what was acknowledged before its call.
 */
final class ReadOperations {
    private static final int RECORDS_MAX = 10_000;
    private static final int WAITING_MAX = 10_000;

    private final StreamRouting routing;
    private final BiFunction<TabletId, Query, Optional<Reply>> replicas;
    private final Executor executor;
    private final LongSupplier clockMillis;
    private final Semaphore room = new Semaphore(WAITING_MAX);

    ReadOperations(
            StreamRouting routing,
            BiFunction<TabletId, Query, Optional<Reply>> replicas,
            Executor executor,
            LongSupplier clockMillis) {
        this.routing = routing;
        this.replicas = replicas;
        this.executor = executor;
        this.clockMillis = clockMillis;
    }

    CompletableFuture<GetRecordsResponse> get(ApiCall call, GetRecordsRequest request) {
        ShardIterator iterator = ShardIterator.parse(request.getShardIterator());
        ResourceName name = iterator.stream();
        StreamErrors.require(
                request.getStreamArn().isEmpty() || name.equals(routing.name(call, "", request.getStreamArn())),
                "The ShardIterator does not belong to the provided StreamARN.");
        iterator.requireValid(clockMillis.getAsLong());
        RecordPage page =
                new RecordPage(iterator, StreamErrors.limit(request.hasLimit(), request.getLimit(), RECORDS_MAX));
        Supplier<ApiFailure> missing = () -> StreamErrors.missingShard(name, iterator.shard());
        return routing.shards(call, name, missing)
                .thenCompose(map -> {
                    if (!map.stream().id().equals(iterator.id())) {
                        throw missing.get();
                    }
                    TabletId tablet = map.tabletOf(iterator.shard());
                    call.concerns(tablet);
                    StreamErrors.stopIfDryRun(request.getDryRun(), "GetRecords");
                    return readHere(tablet, page)
                            .thenCompose(read ->
                                    page.isFull() ? CompletableFuture.allOf() : readAtLeader(call, name, tablet, page));
                })
                .thenApply(done -> page.finish(clockMillis.getAsLong()));
    }

    private CompletableFuture<Void> readHere(TabletId tablet, RecordPage page) {
        if (!room.tryAcquire()) {
            throw new ApiFailure(ErrorShape.REQUEST_THROTTLED, "Request is throttled: too many reads are waiting.");
        }
        return CompletableFuture.runAsync(
                () -> {
                    room.release();
                    boolean more = true;
                    while (more) {
                        more = replicas.apply(tablet, page.nextRead()).orElse(null) instanceof StreamReply.Batches read
                                && page.add(read);
                    }
                },
                executor);
    }

    private CompletableFuture<Void> readAtLeader(ApiCall call, ResourceName name, TabletId tablet, RecordPage page) {
        return routing.query(call, tablet, page.nextRead())
                .thenCompose(reply -> page.add(StreamErrors.expect(StreamReply.Batches.class, reply, name))
                        ? readAtLeader(call, name, tablet, page)
                        : CompletableFuture.allOf());
    }
}
