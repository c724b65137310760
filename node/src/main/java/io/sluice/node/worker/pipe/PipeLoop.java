package io.sluice.node.worker.pipe;

import io.sluice.node.api.call.Failures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Hands batches from a source to a sink while that has room. Invariant: each batch that it takes is settled once, and
 * the source is closed only after the last. Confined to the pipe's executor.
 */
public final class PipeLoop<T> {
    private static final long RETRY_MILLIS = 1_000;

    private final Source<T> source;
    private final Sink<T> sink;
    private final PipeContext context;
    private final PipeHealth health;
    private final Executor serial;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private int unsettled;
    private boolean active;
    private boolean draining;
    private boolean closed;

    /** It takes nothing before {@link #setActive}. */
    public PipeLoop(Source<T> source, Sink<T> sink, PipeContext context) {
        this.source = source;
        this.sink = sink;
        this.context = context;
        this.health = context.health();
        this.serial = context.serial();
    }

    public void start() {
        source.start(() -> serial.execute(this::proceed));
    }

    public void setActive(boolean active) {
        this.active = active;
        source.setActive(active && !draining);
        proceed();
    }

    /** Also notices room that no event announces: the end of a pause, or memory that others have freed. */
    public void tick() {
        if (!closed) {
            context.shards().tick();
            source.tick();
            sink.tick();
            proceed();
        }
    }

    /** Takes no more batches. Completes when the others are settled. */
    public CompletableFuture<Void> drain() {
        draining = true;
        source.setActive(false);
        sink.drain();
        proceed();
        return drained;
    }

    /** Like {@link #drain}, but does not wait for the sink. */
    public CompletableFuture<Void> abort() {
        draining = true;
        sink.abort();
        return drain();
    }

    private void proceed() {
        if (closed) {
            return;
        }
        for (Optional<Source.Batch<T>> batch = next(); batch.isPresent(); batch = next()) {
            deliver(batch.get());
        }
        source.want(room(), sink.itemsMax());
        if (draining && unsettled == 0) {
            closed = true;
            var unused = source.close().thenRun(() -> drained.complete(null));
        }
    }

    private Optional<Source.Batch<T>> next() {
        return room() > 0 ? source.next() : Optional.empty();
    }

    private int room() {
        return active && !draining ? sink.room() : 0;
    }

    private void deliver(Source.Batch<T> batch) {
        unsettled++;
        List<T> items = batch.takeItems();
        int count = items.size();
        var unused = CompletableFuture.completedFuture(items)
                .thenCompose(taken -> handOver(batch, taken))
                .exceptionally(thrown ->
                        Outcome.postponed(count, Failures.error(thrown).text(), RETRY_MILLIS))
                .thenComposeAsync(outcome -> settle(batch, outcome), serial)
                .whenCompleteAsync((done, thrown) -> settled(thrown), serial);
    }

    private CompletableFuture<Outcome> handOver(Source.Batch<T> batch, List<T> items) {
        try (RunningSteps.Step unused = context.beginStep(batch.position())) {
            return sink.deliver(items, () -> serial.execute(batch::freeMemory));
        }
    }

    /** The sink is free again, so the next batch need not wait for the settlement. */
    private CompletableFuture<?> settle(Source.Batch<T> batch, Outcome outcome) {
        health.record(outcome);
        CompletableFuture<?> settled = batch.settle(outcome);
        proceed();
        return settled;
    }

    private void settled(@Nullable Throwable thrown) {
        if (thrown != null) {
            health.failed(Failures.error(thrown).text());
        }
        unsettled--;
        proceed();
    }
}
