package io.sluice.node.edge.stream.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.StreamReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ShardPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A reader is at record 5 of two shards. At the leader, shard 0 ends there, and shard 1 at record 9. */
final class ShardEndsTest {
    private static final long[] LEADER_ENDS = {5, 9};

    @Test
    void aCurrentReplicaServesAllShardsToTheirEnds() {
        ShardEnds ends = confirm(Map.of(0, 5L, 1, 9L));

        assertThat(ends.isAtEnd(new ShardPosition(0, 5))).isTrue();
        assertThat(ends.isAtEnd(new ShardPosition(1, 8))).isFalse();
        assertThat(ends.isAtEnd(new ShardPosition(1, 9))).isTrue();
    }

    @Test
    void theEndOfAReplicaThatIsBehindIsNotTheEndOfTheShard() {
        assertThat(confirm(Map.of(0, 3L, 1, 7L)).nextNumbers()).isEqualTo(Map.of(0, 5L));
    }

    @Test
    void withoutAReplicaOnlyShardsWithNewRecordsNeedTheLeader() {
        assertThat(confirm(Map.of()).nextNumbers()).isEqualTo(Map.of(0, 5L));
    }

    private static ShardEnds confirm(Map<Integer, Long> replicaEnds) {
        return ShardEnds.confirm(
                        new ResourceId(1),
                        List.of(new ShardPosition(0, 5), new ShardPosition(1, 5)),
                        lag -> Optional.ofNullable(replicaEnds.get(lag.shard()))
                                .map(end -> new StreamReply.Lag(
                                        Math.min(end, lag.from()), Math.max(0, end - lag.from()), 0)),
                        watch -> CompletableFuture.completedFuture(
                                new StreamReply.ReadableShards(watch.positions().stream()
                                        .filter(position -> position.next() < LEADER_ENDS[position.shard()])
                                        .map(ShardPosition::shard)
                                        .toList())))
                .join();
    }
}
