package io.sluice.node.worker.enqueue;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.RecordMessages;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.Format;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.RecordFilter;
import io.sluice.node.worker.pipe.RunningSteps;
import io.sluice.node.worker.pipe.Sink;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Sends the records of a stream to a queue. The queue keeps a cursor for each shard and skips what it has, so a batch
 * may be delivered again, also by a former owner. Confined to {@code serial}.
 */
public final class QueueSink implements Sink<ShardRecord> {
    public static final int RECORDS_MAX = 1_000;

    private static final int DELIVERIES_MAX = 4;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GroupServices services;
    private final Pipe pipe;
    private final String queueName;
    private final PipeContext context;
    private final RecordFilter filter;
    private final Executor serial;
    private int delivering;

    /** While the queue fails, one page a second is read for it. */
    private OptionalLong failedNanos = OptionalLong.empty();

    public QueueSink(PipeContext context, String queueName) {
        this.queueName = queueName;
        this.context = context;
        this.services = context.services();
        this.pipe = context.pipe();
        this.filter = RecordFilter.of(pipe);
        this.serial = context.serial();
    }

    @Override
    public int room() {
        if (failedNanos.isEmpty()) {
            return DELIVERIES_MAX - delivering;
        }
        return delivering == 0 && context.nowNanos() - failedNanos.getAsLong() > RETRY_NANOS ? 1 : 0;
    }

    @Override
    public CompletableFuture<Outcome> deliver(List<ShardRecord> records, Runnable sent) {
        Pipe.Cursor cursor =
                context.shards().cursorOf(SequenceNumber.of(records.get(0)).shard());
        CompletableFuture<LocatedResource> found = services.listedQueue(pipe.account(), queueName);
        CompletableFuture<LocatedResource> target =
                failedNanos.isPresent() ? found.thenCompose(services::withRoom) : found;
        delivering++;
        return target.thenComposeAsync(queue -> append(queue, cursor, records), serial)
                .whenCompleteAsync((done, thrown) -> ended(thrown == null), serial)
                .thenApply(done -> Outcome.delivered(records.size()));
    }

    private void ended(boolean delivered) {
        delivering--;
        failedNanos = delivered ? OptionalLong.empty() : OptionalLong.of(context.nowNanos());
    }

    private CompletableFuture<Void> append(LocatedResource queue, Pipe.Cursor cursor, List<ShardRecord> records) {
        int format = services.queues().format(queue.tablet());
        RecordMessages messages = new RecordMessages(
                pipe.sourceResource(), queueName, services.parts().cipher(), format >= Format.RECORDS_IN_PARTS);

        long position = RunningSteps.position(
                cursor.shard(), SequenceNumber.of(records.get(0)).number());
        return appendRest(queue, cursor, position, new PipedRecords(records, messages, filter::passes));
    }

    private CompletableFuture<Void> appendRest(
            LocatedResource queue, Pipe.Cursor cursor, long position, PipedRecords records) {
        List<DeliveryBatch> batches;
        try (RunningSteps.Step unused = context.beginStep(position)) {
            batches = records.next(pipe.source(), queue.id(), cursor);
        }
        CompletableFuture<Void> step = Futures.inOrder(batches, batch -> services.deliver(queue, batch));
        return records.hasMore()
                ? step.thenComposeAsync(done -> appendRest(queue, cursor, position, records), serial)
                : step;
    }
}
