package io.sluice.node.leader.stream;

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
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** One round of measuring shards in this node's replicas. A group is told only when a weight has doubled or halved. */
final class ShardWeights {
    private static final int WINDOW_SECONDS = 30;

    /** So many records per second weigh as much as an idle shard. */
    private static final int RECORDS_PER_WEIGHT = 50;

    private final LeaderContext context;
    private final Map<ResourceId, SortedMap<Integer, Integer>> byStream = new HashMap<>();

    ShardWeights(LeaderContext context) {
        this.context = context;
    }

    void update(ResourceId stream, String group) {
        SortedMap<Integer, Integer> weights = byStream.computeIfAbsent(stream, this::measure);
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

    private SortedMap<Integer, Integer> measure(ResourceId stream) {
        long sinceMillis = context.logMillis() - TimeUnit.SECONDS.toMillis(WINDOW_SECONDS);
        SortedMap<Integer, Integer> weights = new TreeMap<>();
        context.read(new StreamQuery.Describe(stream, true), StreamReply.Described.class).stream()
                .flatMap(found -> found.shards().stream())
                .filter(shard -> shard.closedMillis() > sinceMillis)
                .forEach(shard -> seek(stream, shard, sinceMillis)
                        .flatMap(first -> seek(stream, shard, Long.MAX_VALUE).map(end -> Math.max(0, end - first)))
                        .ifPresent(records ->
                                weights.put(shard.index(), 1 + (int) (records / WINDOW_SECONDS / RECORDS_PER_WEIGHT))));
        return weights;
    }

    private Optional<Long> seek(ResourceId stream, ShardPlacement shard, long millis) {
        return context.tablets()
                .queryStale(shard.tablet(), new StreamQuery.Seek(stream, shard.index(), millis))
                .filter(StreamReply.Position.class::isInstance)
                .map(reply -> ((StreamReply.Position) reply).number());
    }
}
