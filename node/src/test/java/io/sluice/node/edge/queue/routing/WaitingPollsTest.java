package io.sluice.node.edge.queue.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WaitingPollsTest {
    private static final Reply NOTHING = new QueueReply.Received(List.of());

    private final WaitingPolls polls = new WaitingPolls();

    @Test
    void aNodeThatStopsPassesOnWhatTheLeaderAnswers() {
        CompletableFuture<Reply> answer = polls.hold(endWait -> endWait.thenApply(ended -> NOTHING));
        assertThat(answer).isNotDone();
        assertThat(polls.wait(OptionalLong.of(20_000))).hasValue(20_000);

        polls.end();

        assertThat(answer).isCompletedWithValue(NOTHING);
        assertThat(polls.wait(OptionalLong.of(20_000))).hasValue(0);
        assertThat(polls.wait(OptionalLong.empty())).hasValue(0);
    }

    @Test
    void aNodeThatStopsWithoutItsLeaderDoesNotClaimThatNothingWasReceived() {
        CompletableFuture<Reply> poll = new CompletableFuture<>();
        CompletableFuture<Reply> answer = polls.hold(endWait -> poll);

        polls.end();

        assertThatThrownBy(answer::join).hasCauseInstanceOf(ProposeFailure.class);
        assertThat(poll).as("so that messages that still arrive are returned").isCancelled();
    }

    @Test
    void aCallerWhoGoesIsNotAnswered() {
        CompletableFuture<Reply> poll = new CompletableFuture<>();
        CompletableFuture<Reply> answer = polls.hold(endWait -> poll);

        poll.cancel(false);

        assertThat(answer).isCompletedExceptionally();
    }

    @Test
    void repliesAndFailuresPass() {
        CompletableFuture<Reply> replied = new CompletableFuture<>();
        CompletableFuture<Reply> failed = new CompletableFuture<>();
        CompletableFuture<Reply> reply = polls.hold(endWait -> replied);
        CompletableFuture<Reply> failure = polls.hold(endWait -> failed);

        replied.complete(Reply.Done.DONE);
        failed.completeExceptionally(new IllegalStateException("no leader"));

        assertThat(reply).isCompletedWithValue(Reply.Done.DONE);
        assertThat(failure).isCompletedExceptionally();
    }
}
