package io.sluice.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends single messages in batches. A message is sent immediately while fewer than eight batches are in flight. Beyond
 * that, messages accumulate and are sent together, as soon as a batch is answered or a full one waits. Batches thus
 * grow with the load, without a linger time; {@link Limits#batchesMax} bounds their number. A batch has at most 1 MiB
 * and 100 messages, or 10 until an upgrade from release 0.1.0 is finalized. Thread-safe.
 *
 * <p>Batches in flight at the same time may arrive in any order. Use {@link Limits#inOrder()} to keep the order of a
 * message group.
 */
public final class QueueSender implements AutoCloseable {
    /** Number of messages in a batch that AWS and every release of Sluice accept. */
    public static final int BATCH_MESSAGES_MAX = 10;

    /** Maximum size of a batch in bytes, bodies and attributes together, as in AWS. */
    public static final int BATCH_BYTES_MAX = 1 << 20;

    /** With so many batches in flight, only full ones follow. */
    private static final int SMALL_BATCHES_MAX = 8;

    private final AsyncQueueClient queues;
    private final String queue;
    private final Limits limits;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition roomier = lock.newCondition();
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private int batchesOpen;
    private int messagesOpen;
    private boolean closed;

    /** Messages in a full batch, as the last response told; 0 before the first. */
    private volatile int batchMessagesMax;

    private QueueSender(QueueClient client, String queue, Limits limits) {
        this.queues = client.async();
        this.queue = queue;
        this.limits = limits;
    }

    /** Opens a sender for one queue. */
    public static QueueSender open(QueueClient client, String queue, Limits limits) {
        return new QueueSender(client, queue, limits);
    }

    /**
     * Limits of a sender.
     *
     * @param batchesMax batches in flight, at least 1
     * @param messagesMax unanswered messages, at least 1; when reached, {@link #send} blocks
     * @param roomTimeout how long {@link #send} blocks before it fails
     */
    public record Limits(int batchesMax, int messagesMax, Duration roomTimeout) {
        public Limits {
            if (batchesMax < 1 || messagesMax < 1 || roomTimeout.isNegative()) {
                throw new IllegalArgumentException("a sender needs room for a batch and a message");
            }
        }

        /** Returns limits with one batch in flight, so that messages are stored in the order in which they are sent. */
        public static Limits inOrder() {
            return new Limits(1, 2000, Duration.ofSeconds(30));
        }

        /** Returns the defaults: 64 batches, 2,000 messages, 30 s. */
        public static Limits defaults() {
            return new Limits(64, 2000, Duration.ofSeconds(30));
        }
    }

    /**
     * Sends a message. The future completes when a majority of the nodes has written it to disk, or fails with
     * {@link SluiceException}.
     *
     * @throws SluiceException.TimedOut when too many messages remain unanswered for {@link Limits#roomTimeout}
     * @throws SluiceException.Closed when the sender is closed or the thread is interrupted
     */
    public CompletableFuture<SentMessage> send(OutgoingMessage message) {
        Waiting entry = new Waiting(message, batchBytes(message), new CompletableFuture<>());
        lock.lock();
        try {
            awaitRoom();
            messagesOpen++;
            waiting.add(entry);
        } finally {
            lock.unlock();
        }
        dispatch();
        return entry.future();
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
            while (!closed && messagesOpen >= limits.messagesMax()) {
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
                            queue,
                            sending.stream().map(Waiting::message).toList(),
                            entriesMax -> batchMessagesMax = Math.max(BATCH_MESSAGES_MAX, entriesMax))
                    .whenComplete((result, failure) -> answered(sending, result, failure));
        }
    }

    private @Nullable List<Waiting> nextBatch() {
        lock.lock();
        try {
            if (!maySend()) {
                return null;
            }
            int messagesMax = batchMessagesMax == 0 ? BATCH_MESSAGES_MAX : batchMessagesMax;
            List<Waiting> batch = new ArrayList<>();
            long bytes = 0;
            while (!waiting.isEmpty() && batch.size() < messagesMax) {
                Waiting next = waiting.getFirst();
                // Send a message that exceeds the batch size alone, so that the cluster rejects only that one.
                if (!batch.isEmpty() && bytes + next.sizeBytes() > BATCH_BYTES_MAX) {
                    break;
                }
                bytes += next.sizeBytes();
                batch.add(waiting.removeFirst());
            }
            batchesOpen++;
            return batch;
        } finally {
            lock.unlock();
        }
    }

    /** No batch counts as full before a response has told its size, or a slow cluster would get many small ones. */
    private boolean maySend() {
        if (waiting.isEmpty() || batchesOpen >= limits.batchesMax()) {
            return false;
        }
        return batchesOpen < SMALL_BATCHES_MAX || (batchMessagesMax > 0 && waiting.size() >= batchMessagesMax);
    }

    private void answered(List<Waiting> batch, @Nullable BatchResult<SentMessage> result, @Nullable Throwable failure) {
        free(1, 0);
        dispatch();
        for (int i = 0; i < batch.size(); i++) {
            complete(batch.get(i).future(), i, result, failure);
        }
        // Last, so that all futures are complete when flush() returns.
        free(0, batch.size());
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

    private static void complete(
            CompletableFuture<SentMessage> future,
            int position,
            @Nullable BatchResult<SentMessage> result,
            @Nullable Throwable failure) {
        if (result == null) {
            future.completeExceptionally(Pending.translate(failure));
            return;
        }
        @Nullable SentMessage sent = result.successful().get(position);
        if (sent != null) {
            future.complete(sent);
            return;
        }
        BatchResult.@Nullable Failure failed = result.failed().get(position);
        future.completeExceptionally(
                failed == null
                        ? new SluiceException.Unavailable("the batch's answer does not mention the message")
                        : new SluiceException.Rejected(failed.code(), failed.message()));
    }

    /** Waits until all messages are answered; returns false on timeout. */
    public boolean flush(Duration timeout) {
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

    /** Stops accepting messages and waits up to {@link Limits#roomTimeout} for unanswered ones. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            roomier.signalAll();
        } finally {
            lock.unlock();
        }
        if (!flush(limits.roomTimeout())) {
            failWaiting();
        }
    }

    private void failWaiting() {
        List<Waiting> abandoned = new ArrayList<>();
        lock.lock();
        try {
            abandoned.addAll(waiting);
            messagesOpen -= waiting.size();
            waiting.clear();
        } finally {
            lock.unlock();
        }
        abandoned.forEach(
                entry -> entry.future().completeExceptionally(new SluiceException.Closed("the sender is closed")));
    }

    /** A message that has not been answered. */
    private record Waiting(OutgoingMessage message, int sizeBytes, CompletableFuture<SentMessage> future) {}
}
