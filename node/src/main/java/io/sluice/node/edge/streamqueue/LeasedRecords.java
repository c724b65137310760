package io.sluice.node.edge.streamqueue;

import io.sluice.api.v1.QueueRecord;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.GroupMeters;
import io.sluice.node.api.stream.RecordReference;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply.ReceivedOne;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.edge.queue.message.OmittedPayloads;
import io.sluice.node.edge.stream.group.RecordRanges;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of leased references from the stream. Those that have expired leave the queue. Those that are not
 * handed out return to it without using up an attempt. But a reference whose key is lost stays leased, and in the end
 * becomes a dead letter: it cannot tell when its record expires, and would fill the window.
 */
final class LeasedRecords {
    /** Only a lease that still holds can be returned unseen. A shorter timeout begins when the records are read. */
    static final long LEASE_MILLIS_MIN = 30_000;

    /** So that a response fits gRPC's default limit, unless a single record does not. */
    private static final int RESPONSE_BYTES_MAX = 3 << 20;

    private static final Duration MEMORY_WAIT = Duration.ofSeconds(2);

    private final QueueCall target;
    private final long visibilityMillis;
    private final List<QueueCommand.VisibilityChange> handedOut = new ArrayList<>();
    private final List<Leased> wanted = new ArrayList<>();
    private final List<Receipt> unseen = new ArrayList<>();
    private final List<Receipt> expired = new ArrayList<>();
    private final List<QueueRecord> records = new ArrayList<>();
    private Optional<Throwable> failure = Optional.empty();
    private long bytes;

    private record Leased(ReceivedOne message, RecordReference reference) {
        Receipt receipt() {
            return new Receipt(message.sequence(), message.lease());
        }
    }

    LeasedRecords(QueueCall target, List<ReceivedOne> messages, long visibilityMillis) {
        this.visibilityMillis = visibilityMillis;
        this.target = target;
        for (ReceivedOne message : messages) {
            try {
                admit(new Leased(
                        message,
                        RecordReference.parse(
                                message.payload(), target.services().parts().cipher())));
            } catch (UnreadableData e) {
                target.services()
                        .parts()
                        .cipher()
                        .failures()
                        .add(target.queue().id(), target.owned().pipe().name(), e.reason());
            }
        }
    }

    private void admit(Leased one) {
        if (wanted.isEmpty() || bytes + one.reference().dataBytes() <= RESPONSE_BYTES_MAX) {
            wanted.add(one);
            bytes += one.reference().dataBytes();
        } else {
            unseen.add(one.receipt());
        }
    }

    /** Fails, and leaves all leased, only if no read has succeeded. */
    CompletableFuture<List<QueueRecord>> read() {
        CompletableFuture<Void> reserved = target.call().memory().growTo(OmittedPayloads.COPIES * bytes, MEMORY_WAIT);
        return Futures.each(
                        runs(),
                        run -> reserved.thenCompose(done -> read(run)).exceptionally(thrown -> {
                            failed(run, thrown);
                            return null;
                        }))
                .thenCompose(done -> records.isEmpty() && expired.isEmpty() && failure.isPresent()
                        ? CompletableFuture.failedFuture(failure.orElseThrow())
                        : settle().thenApply(settled -> records));
    }

    private CompletableFuture<Void> read(List<Leased> run) {
        Pipe pipe = target.owned().pipe();
        RecordReference first = run.get(0).reference();
        Map<Long, ShardRecord> found = new HashMap<>();
        return new RecordRanges(
                        target.services(), new LocatedResource(pipe.sourceResource(), pipe.source(), TabletId.CATALOG))
                .read(
                        first.shard(),
                        first.number(),
                        first.number() + run.size(),
                        page -> page.forEach(
                                record -> found.put(SequenceNumber.of(record).number(), record)))
                .thenRun(() ->
                        run.forEach(one -> add(one, found.get(one.reference().number()))));
    }

    /** Neighbours in a shard share a read. A record that was received before may be why a read has failed. */
    private List<List<Leased>> runs() {
        List<List<Leased>> runs = new ArrayList<>();
        ShardPosition next = null;
        for (Leased one : wanted) {
            RecordReference reference = one.reference();
            if (one.message().lease() > 1 || !new ShardPosition(reference.shard(), reference.number()).equals(next)) {
                runs.add(new ArrayList<>());
            }
            runs.get(runs.size() - 1).add(one);
            next = new ShardPosition(reference.shard(), reference.number() + 1);
        }
        return runs;
    }

    /** The data is copied, because a slice would hold the whole put that it came in. */
    private synchronized void add(Leased one, @Nullable ShardRecord record) {
        if (record == null) {
            expired.add(one.receipt());
            return;
        }
        ReceivedOne message = one.message();
        handedOut.add(new QueueCommand.VisibilityChange(one.receipt(), visibilityMillis));
        records.add(QueueRecord.newBuilder()
                .setReceiptHandle(target.receipts().seal(target.queue().id(), message.sequence(), message.lease()))
                .setRecordId(record.getSequenceNumber())
                .setPartitionKey(record.getPartitionKey())
                .setData(BytesCodec.wrap(BytesCodec.keep(record.getData())))
                .setApproximateArrivalTimestamp(record.getApproximateArrivalTimestamp())
                .setFirstReceiveTimestamp(message.firstReceivedMillis())
                .setReceiveCount((int) (message.lease() - message.unseen()))
                .build());
    }

    private synchronized void failed(List<Leased> run, Throwable thrown) {
        failure = Optional.of(thrown);
        run.forEach(one -> unseen.add(one.receipt()));
    }

    /** With a deadline of its own. If it fails, the references come back after their visibility timeout. */
    private CompletableFuture<Void> settle() {
        ResourceId queue = target.queue().id();
        List<QueueCommand> commands = new ArrayList<>();
        if (!expired.isEmpty()) {
            commands.add(new QueueCommand.Delete(queue, expired));
        }
        if (!handedOut.isEmpty() && visibilityMillis < LEASE_MILLIS_MIN) {
            commands.add(new QueueCommand.ChangeVisibility(queue, handedOut, true, ""));
        }
        if (!unseen.isEmpty()) {
            commands.add(new QueueCommand.ChangeVisibility(
                    queue, QueueCommand.VisibilityChange.releasing(unseen), true, "", true));
        }
        return Futures.each(
                        commands,
                        command -> target.routing()
                                .execute(target.services().step(), target.queue(), RequestId.NONE, command))
                .thenRun(this::countExpired)
                .exceptionally(thrown -> null);
    }

    /** A dead letter has been delivered. */
    private void countExpired() {
        if (!expired.isEmpty() && target.backing() == BackingQueue.RECORDS) {
            GroupMeters.expiredRecords(
                            target.owned().pipe(), target.services().meters().registry())
                    .increment(expired.size());
        }
    }
}
