package io.sluice.node.edge.stream.read;

import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.StreamMeters;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.StreamSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * GetRecords. If a read reaches the end of this node's replica, the leader adds the rest: a reader sees what was
 * acknowledged before its call. A reader that waits is content with any records.
 */
public final class ReadOperations {
    public static final int RECORDS_MAX = 10_000;
    static final int WAIT_MILLIS_MAX = 1_000;
    private static final int MORE_SHARDS_MAX = 99;
    private static final int WAITING_MAX = 10_000;

    private final StreamRouting routing;
    private final LocalShards local;
    private final LongSupplier clockMillis;
    private final StreamMeters meters;
    private final ResponseBuffers buffers;
    private final ReadLimits limits = new ReadLimits();
    private final Semaphore room = new Semaphore(WAITING_MAX);

    public ReadOperations(StreamRouting routing, LocalShards local, LongSupplier clockMillis, StreamMeters meters) {
        this.routing = routing;
        this.local = local;
        this.clockMillis = clockMillis;
        this.meters = meters;
        this.buffers = new ResponseBuffers(meters.bufferedBytes());
    }

    public CompletableFuture<GetRecordsResponse> get(ApiCall call, GetRecordsRequest request) {
        List<ShardIterator> iterators = iterators(request);
        ShardIterator first = iterators.get(0);
        ResourceName name = first.stream();
        StreamErrors.require(
                request.getStreamArn().isEmpty() || name.equals(routing.name(call, "", request.getStreamArn())),
                "The ShardIterator does not belong to the provided StreamARN.");
        if (request.getWaitMillis() < 0 || request.getWaitMillis() > WAIT_MILLIS_MAX) {
            throw StreamErrors.violation("waitMillis", "have value between 0 and " + WAIT_MILLIS_MAX);
        }
        Supplier<ApiFailure> missing = () -> StreamErrors.missingShard(name, first.shard());
        CompletableFuture<ShardMap> found = routing.shards(call, name, missing).thenApply(map -> {
            if (!map.stream().id().equals(first.id())) {
                throw missing.get();
            }
            return map;
        });
        for (ShardIterator iterator : iterators) {
            found = found.thenCompose(map -> routing.maps().having(map, iterator.shard(), call.deadlineNanos()));
        }
        return found.thenCompose(map -> admit(call, map, iterators, request));
    }

    private static List<ShardIterator> iterators(GetRecordsRequest request) {
        if (request.getMoreShardIteratorsCount() > MORE_SHARDS_MAX) {
            throw StreamErrors.violation("moreShardIterators", "have length less than or equal to " + MORE_SHARDS_MAX);
        }
        ShardIterator first = ShardIterator.parse(request.getShardIterator());
        List<ShardIterator> iterators = new ArrayList<>(List.of(first));
        for (String text : request.getMoreShardIteratorsList()) {
            ShardIterator iterator = ShardIterator.parse(text);
            StreamErrors.require(
                    iterator.stream().equals(first.stream()) && iterator.id().equals(first.id()),
                    "All shard iterators of a call must belong to one stream.");
            iterators.add(iterator);
        }
        return iterators;
    }

    private CompletableFuture<GetRecordsResponse> admit(
            ApiCall call, ShardMap map, List<ShardIterator> iterators, GetRecordsRequest request) {
        if (!map.definition().has(StreamSetting.PERMANENT_ITERATORS)) {
            iterators.forEach(iterator -> iterator.requireValid(clockMillis.getAsLong()));
        }
        int limit = StreamErrors.limit(request.hasLimit(), request.getLimit(), RECORDS_MAX);
        List<RecordPage> pages = iterators.stream()
                .map(iterator -> iterator.resumed(map.epochs(iterator.shard())))
                .map(iterator -> new RecordPage(
                        iterator,
                        limit,
                        map::encryptionAt,
                        map.epochs(iterator.shard()),
                        request.getPacked(),
                        local.cipher()))
                .toList();
        call.concerns(map.tabletOf(pages.get(0).shard()));
        StreamErrors.stopIfDryRun(request.getDryRun(), "GetRecords");
        if (!map.definition().has(StreamSetting.RATE_LIMITS)) {
            return read(call, map, pages, request.getWaitMillis());
        }
        ResourceId stream = map.stream().id();
        List<RecordPage> admitted = pages.stream()
                .takeWhile(page -> limits.admit(stream, page.shard(), clockMillis.getAsLong()))
                .toList();
        if (admitted.isEmpty()) {
            meters.throttled().increment();
            throw StreamErrors.rateExceeded(map.stream().name(), pages.get(0).shard());
        }
        return read(call, map, admitted, request.getWaitMillis())
                .whenComplete((response, thrown) ->
                        admitted.forEach(page -> limits.charge(stream, page.shard(), page.bytes())));
    }

    /** Fills pages for a call that is authorized. Their records count as buffered until the call ends. */
    CompletableFuture<GetRecordsResponse> read(ApiCall call, ShardMap map, List<RecordPage> pages, int waitMillis) {
        return read(
                call,
                map,
                pages,
                filler -> waitMillis == 0 ? filler.fill(RecordPage::needsLeader) : filler.await(waitMillis));
    }

    private CompletableFuture<GetRecordsResponse> read(
            ApiCall call, ShardMap map, List<RecordPage> pages, Function<PageFiller, CompletableFuture<Void>> filling) {
        if (!room.tryAcquire()) {
            throw new ApiFailure(ErrorShape.REQUEST_THROTTLED, "Request is throttled: too many reads are waiting.");
        }
        PageFiller filler = new PageFiller(routing, local, buffers, call, map, pages);
        return filling.apply(filler)
                .whenComplete((done, thrown) -> room.release())
                .thenCompose(done -> pages.stream().anyMatch(page -> lacksChildren(page, map))
                        ? routing.maps().settle(map.stream())
                        : CompletableFuture.completedFuture(map))
                .thenApply(newest -> respond(call, filler.reached(), newest));
    }

    /** Reads this node's replica, and asks the leader only if that has nothing. */
    public CompletableFuture<GetRecordsResponse> readNearby(ApiCall call, ShardMap map, RecordPage page) {
        return read(call, map, List.of(page), filler -> filler.fill(RecordPage::isEmpty));
    }

    private static boolean lacksChildren(RecordPage page, ShardMap map) {
        return page.hasEnded() && map.children(page.shard()).isEmpty();
    }

    private GetRecordsResponse respond(ApiCall call, List<RecordPage> pages, ShardMap map) {
        // Only for tests that were written for AWS. The node's own reads are trusted too, but count as calls of gRPC.
        boolean imitatesKms = call.caller().identity().trusted() && !call.isGrpc();
        GetRecordsResponse.Builder response = finish(pages.get(0), map, imitatesKms);
        pages.stream().skip(1).forEach(page -> response.addMoreShards(finish(page, map, imitatesKms)));
        return response.build();
    }

    private GetRecordsResponse.Builder finish(RecordPage page, ShardMap map, boolean imitatesKms) {
        meters.readRecords().increment(page.count());
        meters.readLag().record(page.ageMillis(), TimeUnit.MILLISECONDS);
        return page.finish(
                page.hasEnded() ? map.children(page.shard()) : List.of(), clockMillis.getAsLong(), imitatesKms);
    }
}
