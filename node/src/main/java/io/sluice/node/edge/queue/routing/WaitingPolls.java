package io.sluice.node.edge.queue.routing;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The long polls that wait through this node. On shutdown they are answered without messages, so that clients retry on
 * another node. Thread-safe.
 */
final class WaitingPolls {
    /** On shutdown, time for receives that are already being executed to complete; they take a few milliseconds. */
    private static final long UNDER_WAY_MILLIS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(WaitingPolls.class);

    private final Map<Long, CompletableFuture<Reply>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private volatile boolean ended;

    /** How long a new poll may wait: 0 if the node is shutting down. */
    OptionalLong wait(OptionalLong wantedMillis) {
        return ended ? OptionalLong.of(0) : wantedMillis;
    }

    /** Tracks a poll; its reply has no messages if the node shuts down first. */
    CompletableFuture<Reply> hold(CompletableFuture<Reply> poll) {
        if (poll.isDone()) {
            return poll;
        }
        Long number = numbers.incrementAndGet();
        waiting.put(number, poll);
        return poll.handle((reply, thrown) -> {
            waiting.remove(number);
            if (thrown == null) {
                return reply;
            }
            if (ended && poll.isCancelled()) {
                return new QueueReply.Received(List.of());
            }
            throw thrown instanceof CompletionException wrapped ? wrapped : new CompletionException(thrown);
        });
    }

    /** Answers all polls. Blocks for at most {@link #UNDER_WAY_MILLIS}. */
    void end() {
        ended = true;
        // A failed poll must not end the wait for the others.
        CompletableFuture<?>[] now = waiting.values().stream()
                .map(poll -> poll.handle((reply, thrown) -> true))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(now).get(UNDER_WAY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("canceling long polls that did not finish before shutdown");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        waiting.values().forEach(poll -> poll.cancel(false));
    }
}
