package io.sluice.node.edge.queue.routing;

import io.sluice.node.command.Reply;
import io.sluice.node.raft.api.ProposeFailure;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The long polls that wait through this node. On shutdown their leaders are asked to answer them at once, so that
 * clients go on at another node. Thread-safe.
 */
final class WaitingPolls {
    private static final Duration ANSWER_TIME_MAX = Duration.ofSeconds(1);

    private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean ended;

    private record Waiting(CompletableFuture<Reply> poll, CompletableFuture<Void> endWait) {}

    /** How long a new poll may wait: 0 if the node is shutting down. */
    OptionalLong wait(OptionalLong wantedMillis) {
        return ended ? OptionalLong.of(0) : wantedMillis;
    }

    /** Starts a poll with the future that ends its wait, and tracks it. */
    CompletableFuture<Reply> hold(Function<CompletableFuture<Void>, CompletableFuture<Reply>> start) {
        CompletableFuture<Void> endWait = new CompletableFuture<>();
        CompletableFuture<Reply> poll = start.apply(endWait);
        if (poll.isDone()) {
            return poll;
        }
        Waiting held = new Waiting(poll, endWait);
        waiting.add(held);
        if (ended) {
            endWait.complete(null);
        }
        return poll.handle((reply, thrown) -> {
            waiting.remove(held);
            if (thrown == null) {
                return reply;
            }
            if (ended && poll.isCancelled()) {
                // Only the leader knows whether it has leased messages. A retry with the same request id gets them.
                throw ProposeFailure.cutOff("this node is stopping, and the queue's leader has not answered");
            }
            throw thrown instanceof CompletionException wrapped ? wrapped : new CompletionException(thrown);
        });
    }

    boolean hasEnded() {
        return ended;
    }

    /** Ends all polls. Those that their leader does not answer in time fail. */
    void end() {
        ended = true;
        List<Waiting> now = List.copyOf(waiting);
        now.forEach(held -> held.endWait().complete(null));
        CompletableFuture.allOf(now.stream().map(Waiting::poll).toArray(CompletableFuture[]::new))
                .exceptionally(thrown -> null)
                .completeOnTimeout(null, ANSWER_TIME_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        now.forEach(held -> held.poll().cancel(false));
    }
}
