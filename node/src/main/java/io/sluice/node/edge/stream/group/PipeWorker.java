package io.sluice.node.edge.stream.group;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.ShardRecords;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.edge.call.ApiError;
import io.sluice.node.edge.call.Failures;
import io.sluice.node.edge.filter.Field;
import io.sluice.node.edge.filter.FilterPolicy;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.edge.stream.shard.ShardIds;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.Pipe;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node as a member of a pipe's group. The queue keeps a cursor for each shard and skips what it has, so a batch
 * may be delivered again, also by a former owner.
 */
final class PipeWorker implements SessionPeer {
    private static final Logger LOG = LoggerFactory.getLogger(PipeWorker.class);
    private static final int RECORDS_MAX = 1_000;
    private static final long RETRY_MILLIS = 1_000;

    private final GroupServices services;
    private final Pipe pipe;
    private final LocatedResource stream;

    private final Optional<FilterPolicy> filter;
    private final Executor serial;
    private final CompletableFuture<GroupSession> session = new CompletableFuture<>();
    private int delivering;
    private boolean failing;
    private volatile boolean ended;

    PipeWorker(GroupServices services, Pipe pipe) {
        this.services = services;
        this.pipe = pipe;
        this.stream = new LocatedResource(
                new ResourceName(ResourceKind.STREAM, pipe.account(), pipe.streamName()),
                pipe.stream(),
                TabletId.CATALOG);
        this.filter =
                Optional.of(pipe.filterPolicy()).filter(text -> !text.isEmpty()).map(FilterPolicy::parse);
        this.serial = MoreExecutors.newSequentialExecutor(services.local().readers());
    }

    /** This node's catalog may be behind, so the leader is asked whether the joined pipe is still this one. */
    void start(GroupSessions sessions, NodeId node) {
        ConsumerCommand.Join join =
                sessions.joining(stream, pipe.group(), node.value(), GroupSession.TIMEOUT_MILLIS_MIN);
        var unused = services.execute(join)
                .thenCompose(joined -> services.query(
                        services.step(), stream, new ConsumerQuery.ListPipes(), ConsumerReply.Pipes.class))
                .whenCompleteAsync(
                        (current, thrown) -> {
                            if (thrown == null && current.pipes().contains(pipe)) {
                                session.complete(sessions.open(stream, join, this, serial));
                            } else {
                                ended = true;
                            }
                        },
                        serial);
    }

    void stop() {
        var unused = session.thenAcceptAsync(
                joined -> joined.end(GroupSession.unavailable("The node is stopping.")), serial);
    }

    boolean hasEnded() {
        return ended;
    }

    @Override
    public int recordsMax() {
        return RECORDS_MAX;
    }

    @Override
    public boolean isReady() {
        return delivering == 0;
    }

    @Override
    public void send(ConsumeStreamResponse response) {
        switch (response.getStepCase()) {
            case ASSIGNED -> session.join().poll(response.getAssigned());
            case RECORDS -> {
                delivering++;
                deliver(response.getRecords());
            }
            case REVOKING ->
                checkpoint(ShardCheckpoint.newBuilder()
                        .setLease(response.getRevoking())
                        .setRelease(true));
            case CHECKPOINTED ->
                session.join().poll(response.getCheckpointed().getCheckpoint().getLease());
            case STALLED -> {
                services.meters().pipeFailures().increment();
                LOG.warn(
                        "a pipe cannot read, will retry stream={} pipe={} reason={}",
                        stream.name(),
                        pipe.name(),
                        response.getStalled().getReason());
            }
            case LOST, HEARTBEAT, STEP_NOT_SET -> {}
        }
    }

    @Override
    public void ended(ApiError reason) {
        ended = true;
    }

    private void deliver(ShardRecords batch) {
        Pipe.Cursor cursor = new Pipe.Cursor(
                session.join().groupId(),
                ShardIds.parse(batch.getLease().getShardId()).orElseThrow());
        var unused = services.queues()
                .findListed(services.step(), new ResourceName(ResourceKind.QUEUE, pipe.account(), pipe.queueName()))
                .thenComposeAsync(
                        queue -> append(
                                queue.orElseThrow(() -> GroupServices.missingQueue(pipe.queueName())), cursor, batch),
                        serial)
                .whenCompleteAsync((done, thrown) -> delivered(batch, thrown), serial);
    }

    private CompletableFuture<Void> append(LocatedResource queue, Pipe.Cursor cursor, ShardRecords records) {
        RecordMessages messages = new RecordMessages(
                stream.name(), pipe.queueName(), services.parts().cipher());
        boolean unpacks = services.queues().format(queue.tablet()) >= Format.SIXTH;
        return appendRest(queue, cursor, new PipedRecords(records.getRecordsList(), messages, this::passes, unpacks));
    }

    private CompletableFuture<Void> appendRest(LocatedResource queue, Pipe.Cursor cursor, PipedRecords records) {
        CompletableFuture<Void> step =
                Futures.inOrder(records.next(stream.id(), queue.id(), cursor), batch -> execute(queue, batch));
        return records.hasMore() ? step.thenComposeAsync(done -> appendRest(queue, cursor, records), serial) : step;
    }

    private CompletableFuture<Void> execute(LocatedResource queue, DeliveryBatch batch) {
        return services.queues()
                .execute(services.step(), queue, RequestId.NONE, new TabletCommand.Deliver(batch))
                .thenAccept(reply -> {
                    if (!((TabletReply.Accepted) reply).refused().isEmpty()) {
                        throw GroupServices.missingQueue(pipe.queueName());
                    }
                    services.meters().piped().increment(batch.items().size());
                });
    }

    private boolean passes(ShardRecord record) {
        return filter.isEmpty()
                || Field.ofBody(record.getData().toStringUtf8())
                        .filter(filter.get()::matches)
                        .isPresent();
    }

    private void delivered(ShardRecords batch, @Nullable Throwable thrown) {
        if (session.join().holds(batch.getLease())) {
            if (thrown != null) {
                retry(batch, thrown);
                return;
            }
            failing = false;
            int count = batch.getRecordsCount();
            checkpoint(ShardCheckpoint.newBuilder()
                    .setLease(batch.getLease())
                    .setSequenceNumber(
                            count == 0 ? "" : batch.getRecords(count - 1).getSequenceNumber())
                    .setEndOfShard(batch.getEndOfShard()));
        }
        delivering--;
        session.join().resume();
    }

    private void retry(ShardRecords batch, Throwable thrown) {
        services.meters().pipeFailures().increment();
        if (!failing) {
            LOG.warn(
                    "a pipe cannot deliver, will retry stream={} pipe={} reason={}",
                    stream.name(),
                    pipe.name(),
                    Failures.error(thrown).text());
        }
        failing = true;
        CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, serial)
                .execute(() -> deliver(batch));
    }

    private void checkpoint(ShardCheckpoint.Builder checkpoint) {
        session.join().checkpoint(checkpoint.build(), CompletableFuture::allOf);
    }
}
