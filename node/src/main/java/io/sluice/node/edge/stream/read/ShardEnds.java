package io.sluice.node.edge.stream.read;

import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ShardPosition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Where the open shards of one tablet end, as far as its leader agrees with this node. A reader at such an end need not
 * ask the leader, which confirms each query with a majority. Valid only for the call that asked.
 */
record ShardEnds(Map<Integer, Long> nextNumbers) {
    static final ShardEnds UNKNOWN = new ShardEnds(Map.of());

    /** Asks the leader once which shards have nothing beyond the reader's position and this node's replica. */
    static CompletableFuture<ShardEnds> confirm(
            ResourceId stream,
            List<ShardPosition> positions,
            Function<StreamQuery.Lag, Optional<StreamReply.Lag>> replica,
            Function<StreamQuery.Watch, CompletableFuture<Reply>> leader) {
        Map<Integer, Long> ends = new HashMap<>();
        for (ShardPosition position : positions) {
            ends.put(
                    position.shard(),
                    replica.apply(new StreamQuery.Lag(stream, position.shard(), position.next()))
                            .filter(lag -> lag.records() > 0)
                            .map(lag -> lag.first() + lag.records())
                            .orElse(position.next()));
        }
        List<ShardPosition> expected = ends.entrySet().stream()
                .map(end -> new ShardPosition(end.getKey(), end.getValue()))
                .toList();
        return leader.apply(new StreamQuery.Watch(stream, expected, 0)).thenApply(reply -> {
            ((StreamReply.ReadableShards) reply).shards().forEach(ends::remove);
            return new ShardEnds(Map.copyOf(ends));
        });
    }

    boolean isAtEnd(ShardPosition position) {
        Long end = nextNumbers.get(position.shard());
        return end != null && position.next() >= end;
    }
}
