package io.sluice.node.edge.stream.shard;

import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.leader.stream.ShardSetup;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.StreamSetting;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Caches the maps of streams. A stale one does no harm: tablets refuse records that were routed by it. Thread-safe. */
public final class ShardMaps {
    private static final int CACHED_SHARDS_MAX = 50_000;
    private static final long FRESH_MILLIS = 1_000;
    private static final long SETUP_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Router router;
    private final LocalShards local;
    private final LongSupplier clockMillis;
    private final Map<ResourceId, ShardMap> maps = new ConcurrentHashMap<>();
    private final Map<ResourceId, CompletableFuture<ShardMap>> settling = new ConcurrentHashMap<>();
    private final AtomicInteger cachedShards = new AtomicInteger();

    public ShardMaps(Router router, LocalShards local, LongSupplier clockMillis) {
        this.router = router;
        this.local = local;
        this.clockMillis = clockMillis;
    }

    /** Once a second compares a cached map with this node's catalog, so records flow while that has no leader. */
    public CompletableFuture<ShardMap> get(LocatedResource stream, long deadlineNanos) {
        ShardMap cached = maps.get(stream.id());
        long nowMillis = clockMillis.getAsLong();
        if (cached != null && Math.abs(nowMillis - cached.millis()) < FRESH_MILLIS) {
            return CompletableFuture.completedFuture(cached);
        }
        return cached == null || isOutdated(cached)
                ? load(stream, deadlineNanos)
                : CompletableFuture.completedFuture(keep(cached.at(nowMillis)));
    }

    /** Asks the catalog's leader. */
    public CompletableFuture<ShardMap> load(LocatedResource stream, long deadlineNanos) {
        return router.query(TabletId.CATALOG, new StreamQuery.Describe(stream.id(), true), deadlineNanos)
                .thenApply(reply -> {
                    ShardMap map = new ShardMap(
                            stream,
                            StreamErrors.expect(StreamReply.Described.class, reply, stream.name()),
                            clockMillis.getAsLong());
                    if (cachedShards.addAndGet(map.size()) > CACHED_SHARDS_MAX) {
                        cachedShards.set(map.size());
                        maps.clear();
                    }
                    return keep(map);
                });
    }

    /** A caller may know a new shard before this node does, or ask for an archived one. */
    public CompletableFuture<ShardMap> having(ShardMap map, int shard, long deadlineNanos) {
        return withArchived(map, shard, deadlineNanos)
                .thenCompose(known -> known.has(shard)
                        ? CompletableFuture.completedFuture(known)
                        : load(map.stream(), deadlineNanos)
                                .thenCompose(loaded ->
                                        withArchived(new ShardMap(loaded, map.archived()), shard, deadlineNanos)));
    }

    private CompletableFuture<ShardMap> withArchived(ShardMap map, int shard, long deadlineNanos) {
        return withArchived(map, new ArchiveRange(shard, 0, Long.MAX_VALUE, map.has(shard) ? 0 : 1), deadlineNanos);
    }

    /** Up to {@code count} shards from an index on that were open at some time between the two. */
    public record ArchiveRange(int from, long sinceMillis, long untilMillis, int count) {}

    /** Adds archived shards to a map, for one call. */
    public CompletableFuture<ShardMap> withArchived(ShardMap map, ArchiveRange range, long deadlineNanos) {
        if (!map.hasArchive()
                || range.count <= 0
                || range.sinceMillis > map.definition().number(StreamSetting.ARCHIVED_UNTIL)) {
            return CompletableFuture.completedFuture(map);
        }
        int pageMax = range.sinceMillis == 0 ? Math.min(range.count, Limits.SHARDS_MAX) : Limits.SHARDS_MAX;
        return router.query(
                        TabletId.CATALOG,
                        new StreamQuery.Archived(map.stream().id(), range.from, pageMax),
                        deadlineNanos)
                .thenComposeAsync(
                        reply -> {
                            List<ArchivedShard> page = ((StreamReply.Archived) reply)
                                    .shards().stream()
                                            .filter(one -> one.shard().openedMillis() <= range.untilMillis)
                                            .toList();
                            List<ArchivedShard> found = page.stream()
                                    .filter(one -> one.shard().closedMillis() >= range.sinceMillis)
                                    .toList();
                            ShardMap larger = new ShardMap(map, found);
                            return page.size() < pageMax
                                    ? CompletableFuture.completedFuture(larger)
                                    : withArchived(
                                            larger,
                                            new ArchiveRange(
                                                    page.get(pageMax - 1)
                                                                    .shard()
                                                                    .index()
                                                            + 1,
                                                    range.sinceMillis,
                                                    range.untilMillis,
                                                    range.count - found.size()),
                                            deadlineNanos);
                        },
                        local.readers());
    }

    /** Completes a reshard that is under way instead of waiting for the node that began it. Callers share the work. */
    public CompletableFuture<ShardMap> settle(LocatedResource stream) {
        CompletableFuture<ShardMap> mine = new CompletableFuture<>();
        CompletableFuture<ShardMap> running = settling.putIfAbsent(stream.id(), mine);
        if (running != null) {
            return running;
        }
        long deadlineNanos = System.nanoTime() + SETUP_NANOS;
        var unused = new ShardSetup(router, stream.id(), deadlineNanos)
                .run()
                .thenCompose(done -> load(stream, deadlineNanos))
                .whenComplete((map, thrown) -> {
                    settling.remove(stream.id(), mine);
                    if (thrown == null) {
                        mine.complete(map);
                    } else {
                        mine.completeExceptionally(thrown);
                    }
                });
        return mine;
    }

    void forget(ResourceId stream) {
        maps.remove(stream);
    }

    private boolean isOutdated(ShardMap map) {
        return local.read(
                        TabletId.CATALOG,
                        new StreamQuery.Describe(map.stream().id(), false),
                        StreamReply.Described.class)
                .map(found -> found.definition().version() > map.definition().version())
                .orElse(true);
    }

    private ShardMap keep(ShardMap map) {
        return maps.merge(
                map.stream().id(),
                map,
                (old, given) -> old.definition().version() > given.definition().version() ? old : given);
    }
}
