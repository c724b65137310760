package io.sluice.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends single messages in batches. A message is sent immediately unless {@link Limits#batchesMax} batches are in
 * flight, or one with its message group, which thus stays in order. Otherwise messages accumulate and are sent together
 * when a batch is answered, so batches grow with the load, without a linger time. Beyond eight batches in flight, only
 * full ones follow. A batch has at most 1 MiB and 100 messages. Thread-safe.
 *
 * <p>A message fails when {@link ClientConfig#callTimeout} has passed since it was accepted, and an invalid one fails
 * alone. After a failure in a FIFO queue, later messages of that message group fail too, with the code
 * {@code EarlierMessageFailed}, until {@link #resume(String)}.
 */
public final class QueueSender implements AutoCloseable {
    /** Maximum number of messages in a batch. */
    public static final int BATCH_MESSAGES_MAX = 100;

    /** Maximum size of a batch in bytes, bodies and attributes together, as in AWS. */
    public static final int BATCH_BYTES_MAX = 1 << 20;

    /** How much longer than a call's timeout closing waits. Each message has ended by then. */
    static final Duration CLOSE_GRACE = Duration.ofSeconds(10);

    /** With so many unanswered bytes, {@link #send} blocks. */
    private static final int BUFFER_BYTES = 8 << 20;

    /** With so many batches in flight, only full ones follow. */
    private static final int SMALL_BATCHES_MAX = 8;

    /** The messages of a batch share a deadline, so theirs must not lie further apart. */
    private static final long DEADLINE_SPREAD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Errors with which a single message can fail a whole batch. */
    private static final Set<String> INVALID_BATCH =
            Set.of("InvalidParameterValue", "MissingParameter", "BatchRequestTooLong");

    private final AsyncQueueClient queues;
    private final String queue;
    private final Limits limits;
    private final boolean ordered;
    private final FailedGroups failedGroups = new FailedGroups();
    private final UnreportedFailures unreported = new UnreportedFailures();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition roomier = lock.newCondition();
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /** The message groups with a batch in flight. Their other messages wait, so that none overtakes it. */
    private final Set<String> busyGroups = new HashSet<>();

    private int batchesOpen;
    private int messagesOpen;
    private long bytesOpen;
    private boolean closed;

    private QueueSender(QueueClient client, String queue, Limits limits) {
        this.queues = client.async();
        this.queue = queue;
        this.limits = limits;
        this.ordered = queue.endsWith(".fifo");
    }

    /** Opens a sender for one queue. */
    public static QueueSender open(QueueClient client, String queue, Limits limits) {
        return new QueueSender(client, queue, limits);
    }

    /**
     * Limits of a sender.
     *
     * @param batchesMax batches in flight, at least 1
     * @param messagesMax unanswered messages, at least 1; with so many, or with 8 MiB, {@link #send} blocks
     * @param roomTimeout how long {@link #send} blocks before it fails
     */
    public record Limits(int batchesMax, int messagesMax, Duration roomTimeout) {
        public Limits {
            if (batchesMax < 1 || messagesMax < 1 || roomTimeout.isNegative()) {
                throw new IllegalArgumentException("a sender needs room for a batch and a message");
            }
        }

        /** Returns limits with one batch in flight, so that even messages of different groups keep their order. */
        public static Limits inOrder() {
            return new Limits(1, defaults().messagesMax(), defaults().roomTimeout());
        }

        /** Returns the defaults: 4 batches, 2,000 messages, and 2 min, which outlast the timeout of a call. */
        public static Limits defaults() {
            return new Limits(4, 2000, Duration.ofMinutes(2));
        }
    }

    /**
     * Sends a message. The future completes when a majority of the nodes has written it to disk, or fails with
     * {@link SluiceException}.
     *
     * @throws SluiceException.TimedOut when too many messages remain unanswered for {@link Limits#roomTimeout}
     * @throws SluiceException.Closed when the sender or its client is closed, or the thread is interrupted
     */
    public CompletableFuture<SentMessage> send(OutgoingMessage message) {
        OutgoingMessage traced = message.traced();
        int bytes = batchBytes(traced);
        CompletableFuture<SentMessage> future = new CompletableFuture<>();
        lock.lock();
        try {
            awaitRoom();
            unreported.noteNewRecord();
            Optional<RuntimeException> refusal = failedGroups.refusal(message.groupId());
            if (refusal.isPresent()) {
                unreported.add(1, refusal.get());
                return CompletableFuture.failedFuture(refusal.get());
            }
            queues.unfinishedSends().add(1);
            messagesOpen++;
            bytesOpen += bytes;
            long deadlineNanos = System.nanoTime() + queues.callTimeout().toNanos();
            waiting.add(new Waiting(traced, bytes, deadlineNanos, Integer.MAX_VALUE, future));
            if (busyGroups.contains(message.groupId())) {
                return future;
            }
        } finally {
            lock.unlock();
        }
        dispatch();
        return future;
    }

    /** Accepts messages of a failed message group again. Send its failed messages again first, to keep their order. */
    public void resume(String groupId) {
        failedGroups.resume(groupId);
    }

    /** Resumes all message groups. */
    public void resume() {
        failedGroups.resumeAll();
    }

    /** A trace header counts for no limit of AWS's, but a batch must fit one log entry with all of them. */
    private static int batchBytes(OutgoingMessage message) {
        int bytes = message.sizeBytes();
        for (MessageAttribute attribute : message.systemAttributes().values()) {
            bytes += attribute.sizeBytes();
        }
        return bytes;
    }

    private void awaitRoom() {
        long nanos = limits.roomTimeout().toNanos();
        try {
            while (!closed && (messagesOpen >= limits.messagesMax() || bytesOpen >= BUFFER_BYTES)) {
                if (nanos <= 0) {
                    throw new SluiceException.TimedOut("the sender to " + queue + " had no room for "
                            + limits.roomTimeout().toMillis() + " ms: " + messagesOpen + " messages are unanswered");
                }
                nanos = roomier.awaitNanos(nanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SluiceException.Closed("the sending thread was interrupted");
        }
        if (closed) {
            throw new SluiceException.Closed("the sender is closed");
        }
    }

    private void dispatch() {
        for (@Nullable List<Waiting> batch = nextBatch(); batch != null; batch = nextBatch()) {
            List<Waiting> sending = batch;
            CompletableFuture<?> unused = queues.sendBatch(
                            queue, sending.stream().map(Waiting::message).toList(), ordered, timeLeft(sending))
                    .whenComplete((result, failure) -> answered(sending, result, failure));
        }
    }

    /** At least a second, because a node that misses a deadline is avoided. */
    private Duration timeLeft(List<Waiting> batch) {
        long leftNanos = batch.get(batch.size() - 1).deadlineNanos() - System.nanoTime();
        return Duration.ofNanos(Math.max(
                leftNanos, Math.min(DEADLINE_SPREAD_NANOS, queues.callTimeout().toNanos())));
    }

    private @Nullable List<Waiting> nextBatch() {
        lock.lock();
        try {
            List<Waiting> batch = maySend() ? takeBatch() : List.of();
            if (batch.isEmpty()) {
                return null;
            }
            batch.forEach(entry -> busyGroups.add(entry.message().groupId()));
            busyGroups.remove("");
            batchesOpen++;
            return batch;
        } finally {
            lock.unlock();
        }
    }

    /** Takes the oldest messages that fit a batch, and leaves those of busy message groups in their order. */
    private List<Waiting> takeBatch() {
        List<Waiting> batch = new ArrayList<>();
        ArrayDeque<Waiting> passed = new ArrayDeque<>();
        long bytes = 0;
        while (!waiting.isEmpty()) {
            Waiting next = waiting.getFirst();
            if (busyGroups.contains(next.message().groupId())) {
                passed.push(waiting.removeFirst());
            } else if (batch.isEmpty() || fits(batch, bytes, next)) {
                bytes += next.sizeBytes();
                batch.add(waiting.removeFirst());
            } else {
                break;
            }
        }
        passed.forEach(waiting::addFirst);
        return batch;
    }

    /** A message that exceeds the batch size goes alone, so that the cluster rejects only that one. */
    private boolean fits(List<Waiting> batch, long bytes, Waiting next) {
        Waiting first = batch.get(0);
        return batch.size() < Math.min(first.batchMax(), BATCH_MESSAGES_MAX)
                && bytes + next.sizeBytes() <= BATCH_BYTES_MAX
                && next.deadlineNanos() - first.deadlineNanos() <= DEADLINE_SPREAD_NANOS;
    }

    private boolean maySend() {
        if (waiting.isEmpty() || batchesOpen >= limits.batchesMax()) {
            return false;
        }
        return batchesOpen < SMALL_BATCHES_MAX || waiting.size() >= BATCH_MESSAGES_MAX;
    }

    private void answered(List<Waiting> batch, @Nullable BatchResult<SentMessage> result, @Nullable Throwable thrown) {
        List<Runnable> completions = new ArrayList<>();
        lock.lock();
        try {
            batch.forEach(entry -> busyGroups.remove(entry.message().groupId()));
            if (result != null) {
                for (int i = 0; i < batch.size(); i++) {
                    completions.add(completion(batch.get(i), i, result));
                }
            } else {
                failed(batch, Pending.translate(thrown), completions);
            }
            if (result == null || !result.failed().isEmpty() || hasExpired()) {
                failExpiredOrBlocked(completions);
            }
        } finally {
            lock.unlock();
        }
        free(1, 0);
        dispatch();
        completions.forEach(Runnable::run);
        // Last, so that all futures are complete when flush() returns.
        free(0, completions.size());
    }

    /** An invalid batch is sent again in halves, until the message at fault is alone. */
    private void failed(List<Waiting> batch, RuntimeException cause, List<Runnable> completions) {
        if (batch.size() > 1
                && cause instanceof SluiceException.Rejected rejected
                && INVALID_BATCH.contains(rejected.code())) {
            for (int i = batch.size() - 1; i >= 0; i--) {
                waiting.addFirst(batch.get(i).inBatchOf(batch.size() / 2));
            }
        } else {
            batch.forEach(entry -> completions.add(fail(entry, cause)));
        }
    }

    private boolean hasExpired() {
        return !waiting.isEmpty() && System.nanoTime() - waiting.getFirst().deadlineNanos() >= 0;
    }

    /** Removes the waiting messages whose deadline has passed or whose message group has failed. */
    private void failExpiredOrBlocked(List<Runnable> completions) {
        long nowNanos = System.nanoTime();
        for (int left = waiting.size(); left > 0; left--) {
            Waiting entry = waiting.removeFirst();
            Optional<RuntimeException> cause = nowNanos - entry.deadlineNanos() >= 0
                    ? Optional.of(new SluiceException.TimedOut("the message was not sent to " + queue + " within "
                            + queues.callTimeout().toMillis() + " ms"))
                    : failedGroups.refusal(entry.message().groupId());
            cause.ifPresentOrElse(found -> completions.add(fail(entry, found)), () -> waiting.add(entry));
        }
    }

    private void free(int batches, int messages) {
        lock.lock();
        try {
            batchesOpen -= batches;
            messagesOpen -= messages;
            roomier.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private Runnable completion(Waiting entry, int position, BatchResult<SentMessage> result) {
        @Nullable SentMessage sent = result.successful().get(position);
        if (sent != null) {
            finish(entry, null);
            return () -> entry.future().complete(sent);
        }
        BatchResult.@Nullable Failure failed = result.failed().get(position);
        return fail(
                entry,
                failedGroups
                        .refusal(entry.message().groupId())
                        .orElseGet(() -> failed == null
                                ? new SluiceException.Unavailable("the batch's answer does not mention the message")
                                : new SluiceException.Rejected(failed.code(), failed.message())));
    }

    /** Stops the message group at once. The result fails the future, and must be run without the lock. */
    private Runnable fail(Waiting entry, RuntimeException cause) {
        if (ordered) {
            failedGroups.add(entry.message().groupId(), cause);
        }
        unreported.add(1, cause);
        finish(entry, cause);
        return () -> entry.future().completeExceptionally(cause);
    }

    private void finish(Waiting entry, @Nullable RuntimeException cause) {
        bytesOpen -= entry.sizeBytes();
        queues.unfinishedSends().finish(1, cause);
    }

    /**
     * Waits until all messages are stored; returns false if some have no answer in this time.
     *
     * @throws SluiceException if a message has failed. Each such message fails one flush, until a new message follows
     */
    public boolean flush(Duration timeout) {
        long mark = unreported.mark();
        if (!awaitAnswers(timeout)) {
            return false;
        }
        unreported.report(mark).ifPresent(failed -> {
            throw failed;
        });
        return true;
    }

    private boolean awaitAnswers(Duration timeout) {
        long nanos = timeout.toNanos();
        lock.lock();
        try {
            while (messagesOpen > 0) {
                if (nanos <= 0) {
                    return false;
                }
                nanos = roomier.awaitNanos(nanos);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Stops accepting messages, and waits until all are stored.
     *
     * @throws SluiceException if one is not, unless a flush has already said so
     */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            roomier.signalAll();
        } finally {
            lock.unlock();
        }
        if (!awaitAnswers(queues.callTimeout().plus(CLOSE_GRACE))) {
            throw new SluiceException.TimedOut(
                    "the sender to " + queue + " was closed while messages had no answer; they may not be stored");
        }
        unreported.reportIfNew().ifPresent(failed -> {
            throw failed;
        });
    }

    /**
     * A message that has not been answered.
     *
     * @param batchMax the size of a batch that begins with it
     */
    private record Waiting(
            OutgoingMessage message,
            int sizeBytes,
            long deadlineNanos,
            int batchMax,
            CompletableFuture<SentMessage> future) {
        Waiting inBatchOf(int messages) {
            return new Waiting(message, sizeBytes, deadlineNanos, messages, future);
        }
    }
}
