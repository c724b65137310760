package io.sluice.node.leader.queue;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Retries a poll that may already have been answered: proposes it at once, and waits only if the reply is empty. The
 * original poll may be in the log without being applied yet, so only the log can tell.
 */
final class RepeatedPoll {
    private final CompletableFuture<Reply> result = new CompletableFuture<>();

    private RepeatedPoll() {}

    /**
     * Calls {@code ask}, and {@code await} if the reply is empty. Cancelling the result cancels the poll that waits.
     */
    static CompletableFuture<Reply> run(
            Supplier<CompletableFuture<Reply>> ask, Supplier<CompletableFuture<Reply>> await) {
        RepeatedPoll poll = new RepeatedPoll();
        poll.follow(ask.get().thenCompose(reply -> {
            if (!isEmpty(reply) || poll.result.isDone()) {
                return CompletableFuture.completedFuture(reply);
            }
            CompletableFuture<Reply> waiting = await.get();
            poll.cancelTogether(waiting);
            return waiting;
        }));
        return poll.result;
    }

    private void follow(CompletableFuture<Reply> reply) {
        var unused = reply.whenComplete((done, failure) -> {
            if (failure == null) {
                result.complete(done);
            } else {
                result.completeExceptionally(failure);
            }
        });
    }

    private void cancelTogether(CompletableFuture<Reply> waiting) {
        var unused = result.whenComplete((done, failure) -> {
            if (result.isCancelled()) {
                waiting.cancel(false);
            }
        });
    }

    private static boolean isEmpty(Reply reply) {
        return reply instanceof QueueReply.Received received && received.count() == 0;
    }
}
