package io.sluice.node.leader.stream;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.NearestReplicas;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPlacement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/** One round of measuring shards. A group is told only when a weight has doubled or halved. */
final class ShardWeights {
    private static final int WINDOW_SECONDS = 30;

    /** So many records per second weigh as much as an idle shard. */
    private static final int RECORDS_PER_WEIGHT = 50;

    private final LeaderContext context;
    private final Map<ResourceId, CompletableFuture<SortedMap<Integer, Integer>>> byStream = new HashMap<>();

    ShardWeights(LeaderContext context) {
        this.context = context;
    }

    void update(ResourceId stream, String group) {
        var unused = byStream.computeIfAbsent(stream, this::measure)
                .thenAcceptAsync(weights -> tell(stream, group, weights), context.executor());
    }

    private void tell(ResourceId stream, String group, SortedMap<Integer, Integer> weights) {
        boolean outdated =
                context.read(new ConsumerQuery.Describe(stream, group), ConsumerReply.Described.class).stream()
                        .flatMap(found -> found.leases().stream())
                        .filter(ShardLease::isReadable)
                        .anyMatch(lease -> {
                            int weight = weights.getOrDefault(lease.shard(), lease.weight());
                            return weight >= 2 * lease.weight() || 2 * weight <= lease.weight();
                        });
        if (outdated) {
            var unused = context.propose(new ConsumerCommand.Weigh(
                    stream, group, List.copyOf(weights.keySet()), List.copyOf(weights.values())));
        }
    }

    private CompletableFuture<SortedMap<Integer, Integer>> measure(ResourceId stream) {
        long sinceMillis = context.logMillis() - TimeUnit.SECONDS.toMillis(WINDOW_SECONDS);
        NearestReplicas replicas =
                new NearestReplicas(context.tablets(), context.router().get());
        SortedMap<Integer, Integer> weights = new ConcurrentSkipListMap<>();
        List<ShardPlacement> shards =
                context.read(new StreamQuery.Describe(stream, true), StreamReply.Described.class).stream()
                        .flatMap(found -> found.shards().stream())
                        .filter(shard -> shard.closedMillis() > sinceMillis)
                        .toList();
        return Futures.each(
                        shards,
                        shard -> seek(replicas, stream, shard, sinceMillis)
                                .thenAcceptBoth(seek(replicas, stream, shard, Long.MAX_VALUE), (first, end) -> {
                                    if (first.isPresent() && end.isPresent()) {
                                        long records = Math.max(0, end.get() - first.get());
                                        weights.put(
                                                shard.index(),
                                                1 + (int) (records / WINDOW_SECONDS / RECORDS_PER_WEIGHT));
                                    }
                                }))
                .thenApply(done -> weights);
    }

    private static CompletableFuture<Optional<Long>> seek(
            NearestReplicas replicas, ResourceId stream, ShardPlacement shard, long millis) {
        return replicas.query(shard.tablet(), new StreamQuery.Seek(stream, shard.index(), millis))
                .thenApply(answer -> answer.filter(StreamReply.Position.class::isInstance)
                        .map(reply -> ((StreamReply.Position) reply).number()));
    }
}
