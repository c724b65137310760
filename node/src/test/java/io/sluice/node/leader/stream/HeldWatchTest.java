package io.sluice.node.leader.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ShardPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class HeldWatchTest {
    @Test
    void aWatchIsAnsweredByTheNextChangeOfItsShard() {
        ResourceId stream = new ResourceId(1);
        StreamDuties duties = new StreamDuties(new ShardWatch());
        List<Integer> readable = new ArrayList<>();
        CompletableFuture<Reply> answer = duties.hold(
                        new StreamQuery.Watch(stream, List.of(new ShardPosition(3, 1)), 3_600_000),
                        () -> CompletableFuture.completedFuture(new StreamReply.ReadableShards(readable)))
                .orElseThrow();

        duties.applied(new Effect.ShardChanged(stream, 2));
        assertThat(answer).isNotDone();
        readable.add(3);
        duties.applied(new Effect.ShardChanged(stream, 3));
        assertThat(answer).isCompletedWithValue(new StreamReply.ReadableShards(List.of(3)));
    }
}
