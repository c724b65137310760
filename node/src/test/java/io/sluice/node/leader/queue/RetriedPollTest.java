package io.sluice.node.leader.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A long poll is retried after the messages of its first reply were deleted. */
final class RetriedPollTest {
    private static final ResourceId JOBS = new ResourceId(1);
    private static final RequestId RETRIED = new RequestId(7, 1);

    private final OneTablet tablet = new OneTablet();
    private final Duty duty = OneTablet.duties(
                    new QueueDuties(
                            queue -> Optional.empty(),
                            () -> {},
                            CompletableFuture.completedFuture(QueuePermissions.UNCHECKED)),
                    tablet.context(new TabletId(1), Runnable::run))
            .get(1);

    @Test
    void itIsProposedOnceAndLeavesTheNextMessageToAnotherPoll() {
        tablet.ear = duty::notice;
        tablet.apply(new QueueCommand.Create(JOBS, "jobs", new TreeMap<>(), new TreeMap<>(), Optional.empty()));
        var message = new Outgoing(Bytes.EMPTY, 1, OptionalLong.empty());
        tablet.apply(new QueueCommand.Send(JOBS, List.of(message, message)));
        tablet.apply(new QueueCommand.Delete(JOBS, received(poll(RETRIED)).receipts()));
        Queue<Runnable> replies = new ArrayDeque<>();
        tablet.answering = replies::add;

        CompletableFuture<Reply> retry = poll(RETRIED);
        CompletableFuture<Reply> other = poll(new RequestId(8, 1));
        replies.remove().run();
        replies.remove().run();

        assertThat(received(retry).count()).isZero();
        assertThat(received(other).count()).isOne();
        assertThat(replies).isEmpty();
    }

    private CompletableFuture<Reply> poll(RequestId requestId) {
        var command = new QueueCommand.Receive(JOBS, 1, OptionalLong.empty(), false);
        long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        return duty.serve(new ForwardedCommand(requestId, command, Bytes.EMPTY, deadlineNanos, OptionalLong.of(20_000)))
                .orElseThrow();
    }

    private static QueueReply.Received received(CompletableFuture<Reply> poll) {
        assertThat(poll).isCompleted();
        return (QueueReply.Received) poll.join();
    }
}
