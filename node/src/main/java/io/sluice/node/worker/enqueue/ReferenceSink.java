package io.sluice.node.worker.enqueue;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.RecordReference;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.streamqueue.BackingQueue;
import io.sluice.node.leader.DeliveryBatches;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.Sink;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a window of references in a queue; the rest of its backlog is only a checkpoint in the stream. The queue has a
 * cursor for each shard and skips what it has, so a batch may be delivered again. Confined to the pipe's executor.
 */
public final class ReferenceSink implements Sink<ShardRecord> {
    /** Nodes add nothing while so many are visible. Each may exceed it by its running deliveries. */
    private static final int WINDOW = 10_000;

    private static final int DELIVERIES_MAX = 2;
    private static final int TICKS_PER_DEPTH_CHECK = 2;
    private static final int TICKS_PER_RETENTION_CHECK = 240;

    /** References outlive their records, also when the stream's retention has just grown. */
    private static final Duration RETENTION_MARGIN = Duration.ofDays(7);

    private final PipeContext context;
    private final GroupServices services;
    private final ResourceName id;
    private final List<ExpiredReferences> sweeps;
    private CompletableFuture<?> depthCheck = CompletableFuture.allOf();
    private boolean full = true;
    private int delivering;
    private long ticks;
    private volatile long retentionSeconds;

    public ReferenceSink(PipeContext context, NodeId self) {
        this.sweeps = Stream.of(BackingQueue.values())
                .map(backing -> new ExpiredReferences(context, self, backing))
                .toList();
        this.context = context;
        this.services = context.services();
        this.id = context.owned().id();
    }

    @Override
    public int room() {
        return full ? 0 : DELIVERIES_MAX - delivering;
    }

    @Override
    public CompletableFuture<Outcome> deliver(List<ShardRecord> records, Runnable sent) {
        List<RecordReference> references =
                records.stream().map(RecordReference::to).toList();
        Pipe.Cursor cursor = context.shards().cursorOf(references.get(0).shard());
        sent.run();
        delivering++;
        return BackingQueue.RECORDS
                .locate(services.queues(), services.step(), id)
                .thenCompose(queue -> append(queue, cursor, references))
                .thenCompose(done -> checkDepth())
                .whenCompleteAsync(
                        (done, thrown) -> {
                            delivering--;
                            full |= thrown != null;
                        },
                        context.serial())
                .thenApply(done -> Outcome.delivered(references.size()));
    }

    private CompletableFuture<Void> append(
            LocatedResource queue, Pipe.Cursor cursor, List<RecordReference> references) {
        DeliveryBatches batches = new DeliveryBatches(context.source().id());
        batches.add(
                queue.id(),
                cursor.number(),
                Bytes.EMPTY,
                true,
                references.stream()
                        .map(one -> new DeliveryItem(
                                one.number(), one.payload(services.parts().cipher()), ""))
                        .toList());
        return Futures.inOrder(batches.finish(), batch -> services.deliver(queue, batch));
    }

    @Override
    public void tick() {
        sweeps.forEach(ExpiredReferences::tick);
        if (full && ticks % TICKS_PER_DEPTH_CHECK == 0 && depthCheck.isDone()) {
            depthCheck = checkDepth().whenComplete((done, thrown) -> report(thrown));
        }
        if (ticks++ % TICKS_PER_RETENTION_CHECK == 0) {
            var unused = services.routing()
                    .maps()
                    .get(context.source(), services.step().deadlineNanos())
                    .thenCompose(map -> followRetention(map.definition()));
        }
    }

    private void report(@Nullable Throwable thrown) {
        if (thrown != null) {
            context.health().failed(Failures.error(thrown).text());
        }
    }

    private CompletableFuture<Void> checkDepth() {
        ApiCall call = services.step();
        return BackingQueue.RECORDS
                .locate(services.queues(), call, id)
                .thenCompose(queue ->
                        services.queues().query(call, queue.tablet(), new QueueQuery.DescribeQueue(queue.id())))
                .thenAcceptAsync(
                        reply -> full = StreamErrors.expect(QueueReply.QueueDescribed.class, reply, id)
                                        .visible()
                                >= WINDOW,
                        context.serial());
    }

    /** The queues must not expire a reference whose record is still there. */
    private CompletableFuture<Void> followRetention(StreamDefinition stream) {
        long seconds = Math.min(
                Integer.MAX_VALUE,
                RETENTION_MARGIN.plusHours(stream.retentionHours()).toSeconds());
        if (seconds == retentionSeconds) {
            return CompletableFuture.allOf();
        }
        ApiCall call = services.step();
        SortedMap<String, String> attributes =
                new TreeMap<>(Map.of(QueueAttribute.MESSAGE_RETENTION_PERIOD.awsName(), Long.toString(seconds)));
        return Futures.each(
                        List.of(BackingQueue.values()),
                        backing -> backing.locate(services.queues(), call, id)
                                .thenCompose(queue -> services.queues()
                                        .execute(
                                                call,
                                                queue,
                                                RequestId.NONE,
                                                new QueueCommand.Configure(queue.id(), attributes))))
                .thenRun(() -> retentionSeconds = seconds);
    }
}
