package io.sluice.node.edge.stream.read;

import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.GetShardIteratorResponse;
import io.sluice.api.v1.StartingPosition;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.leader.stream.tier.TierReader;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.StreamSetting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** GetShardIterator. The shard's leader fixes the position at once, so no record that is put later is missed. */
public final class IteratorOperations {
    private static final String AT = "AT_SEQUENCE_NUMBER";
    private static final String AFTER = "AFTER_SEQUENCE_NUMBER";
    private static final String AT_TIME = "AT_TIMESTAMP";
    private static final String OLDEST = "TRIM_HORIZON";
    private static final List<String> TYPES = List.of(AFTER, "LATEST", AT_TIME, AT, OLDEST);

    private final StreamRouting routing;
    private final TierReader tier;
    private final LongSupplier clockMillis;

    public IteratorOperations(StreamRouting routing, TierReader tier, LongSupplier clockMillis) {
        this.tier = tier;
        this.routing = routing;
        this.clockMillis = clockMillis;
    }

    public CompletableFuture<GetShardIteratorResponse> get(ApiCall call, GetShardIteratorRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        int shard = StreamErrors.shardIndex(name, request.getShardId());
        return routing.shards(call, name, () -> StreamErrors.missingShard(name, shard))
                .thenCompose(map -> routing.maps().having(map, shard, call.deadlineNanos()))
                .thenCompose(map -> seek(call, map, shard, request))
                .thenApply(iterator -> {
                    StreamErrors.stopIfDryRun(request.getDryRun(), "GetShardIterator");
                    return GetShardIteratorResponse.newBuilder()
                            .setShardIterator(iterator.text())
                            .build();
                });
    }

    /** Uses the request's type, sequence number and time. */
    CompletableFuture<ShardIterator> seek(ApiCall call, ShardMap map, int shard, GetShardIteratorRequest request) {
        LocatedResource stream = map.stream();
        TabletId tablet = map.tabletOf(shard);
        call.concerns(tablet);
        return routing.query(call, tablet, new StreamQuery.Seek(stream.id(), shard, timeToSeek(request)))
                .thenApply(reply -> answer(
                        request, map, shard, StreamErrors.expect(StreamReply.Position.class, reply, stream.name())))
                .thenCompose(found -> request.getShardIteratorType().equals(AT_TIME)
                                && map.definition().has(StreamSetting.LOCAL_RETENTION)
                        ? seekInBlock(call, tablet, found, request.getTimestamp())
                        : CompletableFuture.completedFuture(found));
    }

    /** Of tiered records the tablet knows only the block. */
    private CompletableFuture<ShardIterator> seekInBlock(
            ApiCall call, TabletId tablet, ShardIterator start, long millis) {
        return routing.query(call, tablet, new StreamQuery.Read(start.id(), start.shard(), start.number(), 1))
                .thenCompose(reply -> reply instanceof StreamReply.Tiered tiered
                        ? tier.read(tiered, start.number(), call.deadlineNanos())
                                .thenApply(block -> start.at(
                                        block.batches().stream()
                                                .filter(batch -> batch.millis() < millis)
                                                .mapToLong(JournalBatch::next)
                                                .max()
                                                .orElse(start.number()),
                                        clockMillis.getAsLong()))
                        : CompletableFuture.completedFuture(start));
    }

    public CompletableFuture<ShardIterator> seek(ApiCall call, ShardMap map, int shard, StartingPosition start) {
        return seek(call, map, shard, position(start));
    }

    private static GetShardIteratorRequest position(StartingPosition start) {
        GetShardIteratorRequest.Builder request = GetShardIteratorRequest.newBuilder()
                .setShardIteratorType(start.getType())
                .setStartingSequenceNumber(start.getSequenceNumber());
        return (start.hasTimestamp() ? request.setTimestamp(start.getTimestamp()) : request).build();
    }

    private static long timeToSeek(GetShardIteratorRequest request) {
        String type = request.getShardIteratorType();
        if (!TYPES.contains(type)) {
            throw StreamErrors.violation("shardIteratorType", "satisfy enum value set: " + TYPES);
        }
        boolean numbered = !request.getStartingSequenceNumber().isEmpty();
        if (numbered != (type.equals(AT) || type.equals(AFTER))) {
            throw StreamErrors.invalid("Must either specify (1) AT_SEQUENCE_NUMBER or AFTER_SEQUENCE_NUMBER and"
                    + " StartingSequenceNumber or (2) TRIM_HORIZON or LATEST and no StartingSequenceNumber."
                    + " Request specified " + type + (numbered ? " and also a" : " and no")
                    + " StartingSequenceNumber.");
        }
        if (type.equals(AT_TIME)) {
            StreamErrors.require(
                    request.hasTimestamp(),
                    "Must specify timestampInMillis parameter for iterator of type AT_TIMESTAMP.");
            return request.getTimestamp();
        }
        return type.equals(OLDEST) ? 0 : Long.MAX_VALUE;
    }

    private ShardIterator answer(
            GetShardIteratorRequest request, ShardMap map, int shard, StreamReply.Position position) {
        LocatedResource stream = map.stream();
        if (request.getShardIteratorType().equals(AT_TIME) && request.getTimestamp() > position.nowMillis()) {
            throw StreamErrors.invalid(
                    "The timestampInMillis parameter cannot be greater than the currentTimestampInMillis."
                            + " timestampInMillis: " + request.getTimestamp() + ", currentTimestampInMillis: "
                            + position.nowMillis());
        }
        long number = request.getStartingSequenceNumber().isEmpty()
                ? position.number()
                : bySequenceNumber(request, stream, shard, map.epochs(shard), position.number());
        return new ShardIterator(
                stream.name(),
                stream.id(),
                shard,
                number,
                clockMillis.getAsLong(),
                map.epochs(shard).current());
    }

    private static long bySequenceNumber(
            GetShardIteratorRequest request, LocatedResource stream, int shard, Epochs epochs, long next) {
        String text = request.getStartingSequenceNumber();
        String invalid = "StartingSequenceNumber " + text + " used in GetShardIterator on shard " + ShardIds.of(shard)
                + " in stream " + StreamErrors.named(stream.name()) + " is invalid";
        SequenceNumber given = SequenceNumber.parse(text).orElseThrow(() -> StreamErrors.invalid(invalid + "."));
        StreamErrors.require(
                given.shard() == shard,
                "Invalid StartingSequenceNumber. It encodes " + ShardIds.of(given.shard())
                        + ", while it was used in a call to a shard with " + ShardIds.of(shard));
        StreamErrors.require(
                given.stream().equals(stream.id()), invalid + " because it did not come from this stream.");
        long epoch = SequenceNumber.epochOf(text);
        StreamErrors.require(
                epoch <= epochs.current(),
                invalid + " because it comes from a cluster that was restored later than this one.");
        long number = epochs.resumeFromEpoch(
                epoch,
                given.number() == SequenceNumber.END
                        ? next
                        : given.number() + (request.getShardIteratorType().equals(AFTER) ? 1 : 0));
        StreamErrors.require(number <= next, invalid + ".");
        return number;
    }
}
