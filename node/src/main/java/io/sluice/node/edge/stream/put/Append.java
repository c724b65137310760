package io.sluice.node.edge.stream.put;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Command;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ShardLayout;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.queue.RateLimit;
import io.sluice.node.model.stream.ShardBatch;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Stores the records of one call once, however often it is repeated and the stream resharded. It goes through the
 * recent layouts from the oldest: a tablet that has left one still answers with what it stored under it and refuses the
 * rest, which goes on to the next.
 */
final class Append {
    /** Leaves room for the key of a record of 1 MiB. */
    private static final int PIECE_BYTES = (1 << 20) + 2048;

    /** A retry joins the pieces of its attempts, so encrypted pieces have other numbers than plain ones. */
    private static final long ENCRYPTED_PIECES = 1 << 10;

    private final StreamRouting routing;
    private final LocalShards local;
    private final ApiCall call;
    private final CallId id;
    private final RecordBatcher records;
    private final RateLimit limit;
    private final PayloadCipher cipher;

    Append(StreamRouting routing, LocalShards local, ApiCall call, CallId id, RecordBatcher records, RateLimit limit) {
        this.routing = routing;
        this.local = local;
        this.call = call;
        this.id = id;
        this.records = records;
        this.limit = limit;
        this.cipher = local.cipher().snapshot();
    }

    CompletableFuture<PutResults> run(ShardMap map) {
        PutResults results = new PutResults(map, records.count());
        return under(map, map.after(-1), results).thenApply(done -> results);
    }

    private CompletableFuture<Void> under(ShardMap map, ShardLayout layout, PutResults results) {
        LocatedResource stream = map.stream();
        boolean former = layout.number() < map.current().number();
        Collection<List<RecordBatcher.Part>> tablets = records.split(layout, results::lacks);
        call.concerns(records.firstTablet(layout));
        return Futures.each(
                        tablets,
                        parts -> Futures.inOrder(
                                parts,
                                part -> former && wasNeverStored(stream, part)
                                        ? CompletableFuture.allOf()
                                        : send(stream, part, results)))
                .thenCompose(sent -> {
                    if (results.isComplete()) {
                        return CompletableFuture.allOf();
                    }
                    return (former
                                    ? CompletableFuture.completedFuture(map)
                                    : routing.maps().settle(stream))
                            .thenCompose(newer -> under(newer, newer.after(layout.number()), results));
                });
    }

    /** A replica that has left the layout knows all that was stored under it, which saves a log entry. */
    private boolean wasNeverStored(LocatedResource stream, RecordBatcher.Part part) {
        return local.read(
                                part.tablet,
                                new StreamQuery.Inspect(stream.id(), part.shards.firstKey()),
                                StreamReply.Inspected.class)
                        .filter(here -> here.layout() > part.layout)
                        .isPresent()
                && !local.answered().test(part.tablet, id.part(part.fingerprint));
    }

    private CompletableFuture<Void> send(LocatedResource stream, RecordBatcher.Part part, PutResults results) {
        return stage(stream, part)
                .thenCompose(put -> routing.execute(call, part.tablet, id.part(part.fingerprint), put))
                .thenAccept(reply -> {
                    if (StreamErrors.isRejected(reply, RejectionCode.RATE_EXCEEDED)) {
                        collect(part, List.of(PutResults.THROTTLED), results);
                    } else if (!StreamErrors.isRejected(reply, RejectionCode.LAYOUT_CHANGED)) {
                        collect(
                                part,
                                StreamErrors.expect(StreamReply.Appended.class, reply, stream.name())
                                        .numbers(),
                                results);
                    }
                });
    }

    /** Sends ahead all but the last piece of a record that fits no log entry. Such a record is alone in its part. */
    private CompletableFuture<Command> stage(LocatedResource stream, RecordBatcher.Part part) {
        List<ShardBatch> batches = part.batches();
        Bytes bytes = batches.get(0).records();
        int ahead = (bytes.size() - 1) / PIECE_BYTES;
        if (ahead == 0) {
            return CompletableFuture.completedFuture(new StreamCommand.Put(
                    stream.id(), batches.stream().map(this::sealed).toList(), part.layout, limit, 0));
        }
        long pieces = part.fingerprint + (cipher.isActive() ? ENCRYPTED_PIECES : 0);
        long upload = id.number(pieces);
        ShardBatch last = new ShardBatch(part.shards.firstKey(), 1, bytes.slice(ahead * PIECE_BYTES, bytes.size()));
        return Futures.inOrder(IntStream.range(0, ahead).boxed().toList(), i -> {
                    Command stage = new StreamCommand.Stage(
                            stream.id(),
                            upload,
                            i,
                            cipher.encrypt(bytes.slice(i * PIECE_BYTES, (i + 1) * PIECE_BYTES)));
                    return routing.execute(call, part.tablet, id.part(pieces + i + 1), stage)
                            .thenAccept(reply -> StreamErrors.expect(Reply.class, reply, stream.name()));
                })
                .thenApply(staged ->
                        new StreamCommand.Put(stream.id(), List.of(sealed(last)), part.layout, limit, upload));
    }

    private ShardBatch sealed(ShardBatch batch) {
        return new ShardBatch(batch.shard(), batch.count(), cipher.encrypt(batch.records()));
    }

    private static void collect(RecordBatcher.Part part, List<Long> numbers, PutResults results) {
        Iterator<Long> firstNumbers = numbers.iterator();
        part.shards.forEach((shard, indexes) -> results.set(indexes, shard, firstNumbers.next()));
    }
}
