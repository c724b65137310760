package io.sluice.node.edge.queue.consume;

import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Backoff;
import io.sluice.node.model.RequestId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A command of a stream that is retried under the same request id while the cluster cannot answer, so that a change of
 * leader neither ends the stream nor executes a command twice. It gives up before the replies kept for retries expire
 * ({@code Limits.REPLY_KEPT_MILLIS}).
 */
public final class RetriedCommand {
    private static final long GIVE_UP_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final Backoff BACKOFF = Backoff.doubling(50, 1_000);

    private final Router router;
    private final ScheduledExecutorService timer;
    private final LocatedResource queue;
    private final RequestId id;
    private final QueueCommand command;
    private final OptionalLong waitMillis;
    private final long startNanos = System.nanoTime();
    private final CompletableFuture<Reply> result = new CompletableFuture<>();
    private volatile @Nullable CompletableFuture<Reply> attempt;
    private int failures;

    private RetriedCommand(
            Router router,
            ScheduledExecutorService timer,
            LocatedResource queue,
            RequestId id,
            QueueCommand command,
            OptionalLong waitMillis) {
        this.router = router;
        this.timer = timer;
        this.queue = queue;
        this.id = id;
        this.command = command;
        this.waitMillis = waitMillis;
    }

    record Sender(Router router, ScheduledExecutorService timer) {
        /** Sends a command; {@code waitMillis} is empty unless the command is a long poll. */
        RetriedCommand send(LocatedResource queue, RequestId id, QueueCommand command, OptionalLong waitMillis) {
            RetriedCommand sent = new RetriedCommand(router, timer, queue, id, command, waitMillis);
            sent.attempt();
            return sent;
        }
    }

    /** The reply, or the last failure after giving up. */
    public CompletableFuture<Reply> result() {
        return result;
    }

    /** Cancels the command and stops retrying. */
    public void cancel() {
        result.cancel(false);
        CompletableFuture<Reply> current = attempt;
        if (current != null) {
            current.cancel(false);
        }
    }

    private void attempt() {
        if (result.isDone()) {
            return;
        }
        long waitNanos = TimeUnit.MILLISECONDS.toNanos(waitMillis.orElse(0));
        long deadlineNanos = System.nanoTime() + waitNanos + ATTEMPT_NANOS;
        CompletableFuture<Reply> current = router.execute(queue.tablet(), id, command, deadlineNanos, waitMillis);
        attempt = current;
        // A concurrent cancel() has seen either this attempt or is seen here by the cancelled result.
        if (result.isDone()) {
            current.cancel(false);
        }
        var unused = current.whenComplete(this::attempted);
    }

    private void attempted(@Nullable Reply reply, @Nullable Throwable thrown) {
        if (reply != null) {
            result.complete(reply);
            return;
        }
        Throwable cause = Failures.cause(thrown == null ? new IllegalStateException("no reply") : thrown);
        boolean retryable = cause instanceof ProposeFailure failure
                && !endsPoll(failure)
                && !mustBeTold(failure)
                && System.nanoTime() - startNanos < GIVE_UP_NANOS;
        if (!retryable || !scheduled()) {
            result.completeExceptionally(cause);
        }
    }

    /**
     * When this node is cut off, the consumer can poll through another one. Deletes and other changes must be retried
     * here.
     */
    private boolean endsPoll(ProposeFailure failure) {
        return waitMillis.isPresent() && failure.kind() == ProposeFailure.Kind.CUT_OFF;
    }

    /** This can last for long. A worker sends its outputs again itself, and can log why they wait. */
    private boolean mustBeTold(ProposeFailure failure) {
        return command instanceof QueueCommand.DeleteAndSend
                && (failure.kind() == ProposeFailure.Kind.NOT_UNDERSTOOD
                        || failure.kind() == ProposeFailure.Kind.DISK_FULL);
    }

    private boolean scheduled() {
        try {
            var unused = timer.schedule(this::attempt, BACKOFF.millisAfter(++failures), TimeUnit.MILLISECONDS);

            return true;
        } catch (RejectedExecutionException e) {
            // The node is shutting down: no more retries.
            return false;
        }
    }
}
