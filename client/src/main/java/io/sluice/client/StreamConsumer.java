package io.sluice.client;

import io.sluice.client.transport.SilenceTimeout;
import io.sluice.client.transport.Transport;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member of a consumer group. It runs a {@link RecordProcessor} on a thread of its own for each shard that it owns,
 * and joins again when its node dies. Each record is processed at least once, and each key in order.
 */
public final class StreamConsumer implements AutoCloseable {
    private static final long BACKOFF_MILLIS_FIRST = 50;
    private static final long BACKOFF_MILLIS_MAX = 1_000;

    private final StreamConsumerOptions options;
    private final Function<ShardLease, RecordProcessor> processors;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(task -> new Thread(task, "sluice-stream-consumer"));

    /** The newest worker of each shard. Two for one shard never run at once. */
    private final Map<String, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private @Nullable GroupCall call;
    private boolean stopping;

    private StreamConsumer(StreamConsumerOptions options, Function<ShardLease, RecordProcessor> processors) {
        this.options = options.join().getMemberName().isEmpty()
                ? options.withName(UUID.randomUUID().toString())
                : options;
        this.processors = processors;
    }

    static StreamConsumer start(
            Transport transport, StreamConsumerOptions options, Function<ShardLease, RecordProcessor> processors) {
        StreamConsumer consumer = new StreamConsumer(options, processors);
        consumer.threads.execute(() -> consumer.run(transport));
        return consumer;
    }

    /** Begins to leave the group: each processor ends after its current record. A processor may call this. */
    public synchronized void stop() {
        stopping = true;
        if (call != null) {
            call.leave();
        }
    }

    /**
     * Waits until the consumer has ended.
     *
     * @throws SluiceException if it ended by itself, as it does when the stream is deleted or access is denied
     */
    public void await() {
        new Pending<>(ended.copy(), done -> true).await();
    }

    /** Stops, and waits for the last checkpoints. A processor that takes more than ten seconds is interrupted. */
    @Override
    public void close() {
        stop();
        ended.handle((done, thrown) -> true).join();
    }

    private void run(Transport transport) {
        try {
            SilenceTimeout silenceTimeout =
                    new SilenceTimeout(TimeUnit.SECONDS.toNanos(options.join().getTimeoutSeconds()));
            long backoffMillis = BACKOFF_MILLIS_FIRST;
            for (Optional<GroupCall> next = nextCall(); next.isPresent(); next = nextCall()) {
                long begunNanos = System.nanoTime();
                SluiceException reason = next.get().run(transport, silenceTimeout);
                if (reason instanceof SluiceException.Rejected || reason instanceof SluiceException.Closed) {
                    throw reason;
                }
                if (!isStopping()) {
                    options.errors().accept(reason);
                    boolean lasted = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos) > BACKOFF_MILLIS_MAX;
                    backoffMillis = lasted ? BACKOFF_MILLIS_FIRST : Math.min(BACKOFF_MILLIS_MAX, 2 * backoffMillis);
                    TimeUnit.MILLISECONDS.sleep(backoffMillis);
                }
            }
            ended.complete(null);
        } catch (InterruptedException | RuntimeException e) {
            ended.completeExceptionally(e);
            options.errors().accept(e);
        } finally {
            threads.shutdownNow();
        }
    }

    private synchronized boolean isStopping() {
        return stopping;
    }

    private synchronized Optional<GroupCall> nextCall() {
        call = stopping ? null : new GroupCall(options, this::startWorker);
        return Optional.ofNullable(call);
    }

    private CompletableFuture<?> startWorker(String shardId, ShardWorker worker) {
        running.values().removeIf(CompletableFuture::isDone);
        return running.compute(
                shardId,
                (same, before) -> Objects.requireNonNullElseGet(before, CompletableFuture::allOf)
                        .whenCompleteAsync((done, thrown) -> worker.run(processors), threads));
    }
}
