package io.sluice.node.leader.queue;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.netty.util.Timeout;
import io.netty.util.Timer;
import io.sluice.node.command.Reply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The calls by which consumers that do not poll keep their queues. A call fails when its queue or the leadership leaves
 * this node, so that its router repeats it at the next leader. Thread-safe.
 */
final class HeldUses {
    /** Further calls are answered at once. Their callers then call every second, which is use enough. */
    private static final int HELD_MAX = 50_000;

    private final Timer timer;
    private final SetMultimap<ResourceId, CompletableFuture<Reply>> calls = HashMultimap.create();

    HeldUses(Timer timer) {
        this.timer = timer;
    }

    CompletableFuture<Reply> hold(ResourceId queue, long waitMillis) {
        CompletableFuture<Reply> call = new CompletableFuture<>();
        if (waitMillis == 0 || !add(queue, call)) {
            return CompletableFuture.completedFuture(Reply.Done.DONE);
        }
        Timeout timeout = timer.newTimeout(_ -> call.complete(Reply.Done.DONE), waitMillis, TimeUnit.MILLISECONDS);
        var unused = call.whenComplete((_, _) -> {
            timeout.cancel();
            remove(queue, call);
        });
        return call;
    }

    synchronized boolean isWaitedAt(ResourceId queue) {
        return calls.containsKey(queue);
    }

    void end(ResourceId queue) {
        fail(() -> calls.get(queue));
    }

    void endAll() {
        fail(calls::values);
    }

    private void fail(Supplier<Collection<CompletableFuture<Reply>>> chosen) {
        List<CompletableFuture<Reply>> ended;
        synchronized (this) {
            ended = List.copyOf(chosen.get());
        }
        ended.forEach(call -> call.completeExceptionally(
                ProposeFailure.notLeader("the queue is no longer served here", Optional.empty())));
    }

    private synchronized boolean add(ResourceId queue, CompletableFuture<Reply> call) {
        return calls.size() < HELD_MAX && calls.put(queue, call);
    }

    private synchronized void remove(ResourceId queue, CompletableFuture<Reply> call) {
        calls.remove(queue, call);
    }
}
