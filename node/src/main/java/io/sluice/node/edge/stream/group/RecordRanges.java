package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.stream.read.ReadOperations;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.ShardMaps;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.ShardPosition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reads records that are known to have been in a shard. Each page takes memory only while it is consumed. */
public record RecordRanges(GroupServices services, LocatedResource stream) {
    /** Hands over the records from {@code first} to before {@code end} in order, without those that have expired. */
    public CompletableFuture<Void> read(int shard, long first, long end, Consumer<List<ShardRecord>> pages) {
        if (first >= end) {
            return CompletableFuture.allOf();
        }
        ApiCall call = services.step();
        return services.read(call, stream, new ShardPosition(shard, first), (int)
                        Math.min(end - first, ReadOperations.RECORDS_MAX))
                .thenCompose(page -> page.isEmpty()
                        ? CompletableFuture.completedFuture(end)
                        : consume(page.get().getRecordsList(), new ShardPosition(shard, first), end, pages))
                .whenComplete((next, thrown) -> call.end())
                .thenCompose(next -> read(shard, next, end, pages));
    }

    /** Completes with the number to read next. */
    private CompletableFuture<Long> consume(
            List<ShardRecord> page, ShardPosition from, long end, Consumer<List<ShardRecord>> pages) {
        if (page.isEmpty()) {
            return skipExpired(from, end);
        }
        if (number(page.get(0)) > from.next()) {
            return CompletableFuture.completedFuture(number(page.get(0)));
        }
        List<ShardRecord> run = withoutGap(page);
        pages.accept(run);
        return CompletableFuture.completedFuture(from.next() + run.size());
    }

    /** What is skipped is never delivered, so the shard's leader must confirm that it is gone. */
    private CompletableFuture<Long> skipExpired(ShardPosition from, long end) {
        return lag(from).thenApply(left -> {
            if (left.records() > 0 && left.first() == from.next()) {
                throw new ApiFailure(
                        ErrorShape.SERVICE_UNAVAILABLE, "The shard's records cannot be read at the moment.");
            }
            return left.records() == 0 ? end : left.first();
        });
    }

    /** Empty if the stream has forgotten the shard. */
    public CompletableFuture<Optional<ShardPlacement>> placement(int shard) {
        return mapWith(shard, services.step())
                .thenApply(map -> map.all().filter(one -> one.index() == shard).findFirst());
    }

    private CompletableFuture<ShardMap> mapWith(int shard, ApiCall call) {
        ShardMaps maps = services.routing().maps();
        return maps.get(stream, call.deadlineNanos()).thenCompose(map -> maps.having(map, shard, call.deadlineNanos()));
    }

    public CompletableFuture<StreamReply.Lag> lag(ShardPosition from) {
        ApiCall call = services.step();
        return mapWith(from.shard(), call).thenCompose(map -> services.lag(call, map, from));
    }

    /** Number of a shard's first record that has not expired; the greatest value if the shard itself is gone. */
    public CompletableFuture<Long> oldest(int shard) {
        ShardPosition from = new ShardPosition(shard, 0);
        return lag(from).thenApply(StreamReply.Lag::first).exceptionallyCompose(failure -> {
            ApiCall call = services.step();
            return services.read(call, stream, from, 1)
                    .whenComplete((page, thrown) -> call.end())
                    .thenCompose(page -> page.isEmpty()
                            ? CompletableFuture.completedFuture(Long.MAX_VALUE)
                            : CompletableFuture.failedFuture(failure));
        });
    }

    /** The beginning of a page, as far as its numbers are consecutive. Records can expire while a page is filled. */
    public static List<ShardRecord> withoutGap(List<ShardRecord> page) {
        int size = page.size();
        while (size > 1 && number(page.get(size - 1)) - number(page.get(0)) != size - 1) {
            size--;
        }
        return page.subList(0, size);
    }

    public static long number(ShardRecord record) {
        return SequenceNumber.of(record).number();
    }
}
