package io.sluice.node.edge.stream.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ShardReleasesTest {
    private final List<CompletableFuture<Reply>> commands = new ArrayList<>();
    private final ShardReleases releases = new ShardReleases(command -> {
        commands.add(new CompletableFuture<>());
        return commands.get(commands.size() - 1);
    });

    @Test
    void releasesThatWaitShareOneCommandAndGetTheirOwnAnswers() {
        List<CompletableFuture<Reply>> replies = IntStream.range(0, 500)
                .mapToObj(shard -> releases.release(new ConsumerCommand.Checkpoint(
                        new ResourceId(1), "g", 1, 1, new ShardPosition(shard, 1), LeaseState.DONE)))
                .toList();

        commands.get(0).completeExceptionally(ProposeFailure.unknown("the leader has died"));
        commands.get(1).complete(new TabletReply.Accepted(List.of(0L)));

        assertThat(commands).hasSize(2);
        assertThat(replies.get(0)).isCompletedExceptionally();
        assertThat(replies.get(1)).isCompletedWithValue(new Reply.Rejected(RejectionCode.FENCED));
        assertThat(replies.subList(2, 500)).map(CompletableFuture::join).containsOnly(Reply.Done.DONE);
    }
}
