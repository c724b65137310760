package io.sluice.node.edge.stream;

import io.sluice.api.v1.ChildShard;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.node.command.Query;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.StreamSetting;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * GetRecords. Records come from this node's replica, so a backlog does not travel between nodes. If they do not fill
 * the response, the leader adds the rest: a reader sees what was acknowledged before its call. A reader that waits is
 * content with any records, and asks the leader only before it gets none.
 */
final class ReadOperations {
    static final int RECORDS_MAX = 10_000;
    static final int WAIT_MILLIS_MAX = 1_000;
    private static final int WAITING_MAX = 10_000;

    private final StreamRouting routing;
    private final LocalShards local;
    private final LongSupplier clockMillis;
    private final StreamMeters meters;
    private final ResponseBuffers buffers;
    private final ReadLimits limits = new ReadLimits();
    private final Semaphore room = new Semaphore(WAITING_MAX);

    ReadOperations(StreamRouting routing, LocalShards local, LongSupplier clockMillis, StreamMeters meters) {
        this.routing = routing;
        this.local = local;
        this.clockMillis = clockMillis;
        this.meters = meters;
        this.buffers = new ResponseBuffers(meters.bufferedBytes());
    }

    CompletableFuture<GetRecordsResponse> get(ApiCall call, GetRecordsRequest request) {
        ShardIterator iterator = ShardIterator.parse(request.getShardIterator());
        ResourceName name = iterator.stream();
        StreamErrors.require(
                request.getStreamArn().isEmpty() || name.equals(routing.name(call, "", request.getStreamArn())),
                "The ShardIterator does not belong to the provided StreamARN.");
        if (request.getWaitMillis() < 0 || request.getWaitMillis() > WAIT_MILLIS_MAX) {
            throw StreamErrors.violation("waitMillis", "have value between 0 and " + WAIT_MILLIS_MAX);
        }
        Supplier<ApiFailure> missing = () -> StreamErrors.missingShard(name, iterator.shard());
        return routing.shards(call, name, missing)
                .thenCompose(map -> {
                    if (!map.stream().id().equals(iterator.id())) {
                        throw missing.get();
                    }
                    return routing.maps().having(map, iterator.shard(), call.deadlineNanos());
                })
                .thenCompose(map -> admit(call, map, iterator, request));
    }

    private CompletableFuture<GetRecordsResponse> admit(
            ApiCall call, ShardMap map, ShardIterator iterator, GetRecordsRequest request) {
        if (!map.definition().has(StreamSetting.PERMANENT_ITERATORS)) {
            iterator.requireValid(clockMillis.getAsLong());
        }
        int limit = StreamErrors.limit(request.hasLimit(), request.getLimit(), RECORDS_MAX);
        RecordPage page = new RecordPage(iterator, limit, map.encryption(), request.getPacked());
        call.concerns(map.tabletOf(iterator.shard()));
        StreamErrors.stopIfDryRun(request.getDryRun(), "GetRecords");
        if (!map.definition().has(StreamSetting.RATE_LIMITS)) {
            return read(call, map, page, request.getWaitMillis());
        }
        if (!limits.admit(iterator.id(), iterator.shard(), clockMillis.getAsLong())) {
            meters.throttled().increment();
            throw StreamErrors.rateExceeded(iterator.stream(), iterator.shard());
        }
        return read(call, map, page, request.getWaitMillis())
                .whenComplete((response, thrown) -> limits.charge(iterator.id(), iterator.shard(), page.bytes()));
    }

    /** Fills a page for a call that is authorized. Its records count as buffered until the call ends. */
    CompletableFuture<GetRecordsResponse> read(ApiCall call, ShardMap map, RecordPage page, int waitMillis) {
        return read(
                call,
                map,
                page,
                read -> waitMillis == 0
                        ? fill(read, () -> !page.isFull())
                        : await(read, page.nextRead().shard(), waitMillis));
    }

    private CompletableFuture<GetRecordsResponse> read(
            ApiCall call, ShardMap map, RecordPage page, Function<Read, CompletableFuture<Void>> filling) {
        int shard = page.nextRead().shard();
        Read read = new Read(call, map, map.tabletOf(shard), page);
        if (!room.tryAcquire()) {
            throw new ApiFailure(ErrorShape.REQUEST_THROTTLED, "Request is throttled: too many reads are waiting.");
        }
        return filling.apply(read)
                .whenComplete((done, thrown) -> room.release())
                .thenCompose(done -> page.hasEnded() && map.children(shard).isEmpty()
                        ? routing.maps().settle(map.stream())
                        : CompletableFuture.completedFuture(map))
                .thenApply(newest -> finish(page, page.hasEnded() ? newest.children(shard) : List.of()));
    }

    /** Reads this node's replica, and asks the leader only if that has nothing. */
    CompletableFuture<GetRecordsResponse> readNearby(ApiCall call, ShardMap map, RecordPage page) {
        return read(call, map, page, read -> fill(read, page::isEmpty));
    }

    private record Read(ApiCall call, ShardMap map, TabletId tablet, RecordPage page) {}

    private CompletableFuture<Void> await(Read read, int shard, int waitMillis) {
        RecordPage page = read.page;
        // Before the first read, so that no change falls in between.
        CompletableFuture<Void> change =
                local.watch().nextChange(read.map.stream().id(), shard, waitMillis);
        return fill(read, page::isAhead)
                .thenCompose(done -> page.isEmpty() && !page.hasEnded()
                        ? change.thenCompose(woken -> fill(read, page::isEmpty))
                        : CompletableFuture.allOf())
                .whenComplete((done, thrown) -> change.complete(null));
    }

    private CompletableFuture<Void> fill(Read read, BooleanSupplier needsLeader) {
        return CompletableFuture.completedFuture(read.page)
                .thenComposeAsync(
                        page -> {
                            boolean more = true;
                            while (more) {
                                more = local.read(read.tablet, page.nextRead(), StreamReply.Batches.class)
                                        .map(batches -> add(read, batches))
                                        .orElse(false);
                                if (more && local.pacer().holds(page.ageMillis())) {
                                    return local.pacer().turn(heldMillisMax(read));
                                }
                            }
                            return !page.hasEnded() && needsLeader.getAsBoolean()
                                    ? readAtLeader(read)
                                    : CompletableFuture.allOf();
                        },
                        local.readers());
    }

    private boolean add(Read read, StreamReply.Batches batches) {
        long before = read.page.bytes();
        boolean more = read.page.add(batches, buffers.responseBytesMax());
        buffers.hold(read.call, read.page.bytes() - before);
        return more;
    }

    /** A shard that is still written must be read faster than it was written, or its reader never catches up. */
    private long heldMillisMax(Read read) {
        StreamQuery.Read next = read.page.nextRead();
        Query newest = new StreamQuery.Read(next.stream(), next.shard(), next.from() + read.page.unread() - 1, 1);
        boolean written = local.read(read.tablet, newest, StreamReply.Batches.class)
                .filter(tail -> tail.batches().stream()
                        .anyMatch(batch -> tail.nowMillis() - batch.millis() < BacklogPacer.OLD_MILLIS))
                .isPresent();
        return Math.min(BacklogPacer.HELD_MILLIS_MAX, written ? read.page.spanMillis() / 2 : Long.MAX_VALUE);
    }

    private CompletableFuture<Void> readAtLeader(Read read) {
        return routing.query(read.call, read.tablet, read.page.nextRead())
                .thenCompose(reply -> add(
                                read,
                                StreamErrors.expect(
                                        StreamReply.Batches.class,
                                        reply,
                                        read.map.stream().name()))
                        ? readAtLeader(read)
                        : CompletableFuture.allOf());
    }

    private GetRecordsResponse finish(RecordPage page, List<ChildShard> children) {
        meters.readRecords().increment(page.count());
        meters.readLag().record(page.ageMillis(), TimeUnit.MILLISECONDS);
        return page.finish(children, clockMillis.getAsLong());
    }
}
