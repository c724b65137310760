package io.sluice.node.edge.stream;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.stream.put.RecordBatcher;
import io.sluice.node.edge.stream.read.StoredBatches;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamSetting;
import io.sluice.record.v1.StoredRecord;
import java.math.BigInteger;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Estimates the load of shards from their stored records, so that puts need not count keys. Blocks on reads. */
record ShardSampler(LocalShards local, ResourceId stream, StreamDefinition definition, long nowMillis) {
    private static final int SAMPLES = 8;
    private static final int SAMPLE_RECORDS = 125;
    /** A record uses up as much of a shard's limit as this many bytes. */
    private static final int RECORD_WEIGHT_MIN = Limits.SHARD_BYTES_PER_SECOND / Limits.SHARD_RECORDS_PER_SECOND;

    /** How long a shard has been open. */
    long ageMillis(ShardPlacement shard) {
        return nowMillis - Math.max(shard.openedMillis(), definition.createdMillis());
    }

    ShardLoad measure(ShardPlacement shard, long windowMillis) {
        long first = read(
                        shard,
                        new StreamQuery.Seek(stream, shard.index(), nowMillis - windowMillis),
                        StreamReply.Position.class)
                .number();
        long count =
                read(shard, new StreamQuery.Seek(stream, shard.index(), Long.MAX_VALUE), StreamReply.Position.class)
                                .number()
                        - first;
        SortedMap<String, Long> weights = new TreeMap<>();
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        for (int i = 0; i < SAMPLES; i++) {
            long from = first + count * i / SAMPLES;
            for (StoredRecord record :
                    sample(shard, from, (int) Math.min(SAMPLE_RECORDS, first + count * (i + 1) / SAMPLES - from))) {
                sizes.accept(record.getData().size());
                weights.merge(
                        record.getPartitionKey().toStringUtf8(),
                        (long) Math.max(RECORD_WEIGHT_MIN, record.getData().size()),
                        Long::sum);
            }
        }
        double perSecond = count * 1_000.0 / Math.max(1_000, Math.min(windowMillis, ageMillis(shard)));
        long total = weights.values().stream().mapToLong(Long::longValue).sum();
        Map.Entry<String, Long> hottest =
                weights.entrySet().stream().max(Map.Entry.comparingByValue()).orElse(Map.entry("", 0L));
        Optional<BigInteger> split = definition.has(StreamSetting.AUTO_DISTRIBUTION)
                ? Optional.of(middle(shard.first(), shard.last()))
                : median(shard, weights, total).filter(any -> 2 * hottest.getValue() <= total);
        return new ShardLoad(
                shard,
                perSecond,
                perSecond * sizes.getAverage(),
                hottest.getKey(),
                (double) hottest.getValue() / Math.max(1, total),
                split);
    }

    /**
     * Explicit hash keys are not stored. A key that hashes to another shard betrays them, and then nothing is known.
     */
    private static Optional<BigInteger> median(ShardPlacement shard, Map<String, Long> weights, long total) {
        NavigableMap<BigInteger, Long> byHash = new TreeMap<>();
        weights.forEach((key, weight) -> byHash.put(RecordBatcher.hashKey(key), weight));
        if (byHash.subMap(shard.first(), true, shard.last(), true).size() < byHash.size()) {
            return Optional.empty();
        }
        long below = 0;
        for (Map.Entry<BigInteger, Long> key : byHash.entrySet()) {
            if (2 * below + key.getValue() > total) {
                return Optional.ofNullable(byHash.lowerKey(key.getKey())).map(lower -> middle(lower, key.getKey()));
            }
            below += key.getValue();
        }
        return Optional.empty();
    }

    private static BigInteger middle(BigInteger low, BigInteger high) {
        return low.add(high).add(BigInteger.ONE).shiftRight(1);
    }

    private List<StoredRecord> sample(ShardPlacement shard, long from, int count) {
        // Records that are in the tier already are left out.
        return count == 0
                        || !(read(shard, new StreamQuery.Read(stream, shard.index(), from, count), StreamReply.class)
                                instanceof StreamReply.Batches stored)
                ? List.of()
                : stored.batches().stream()
                        .flatMap(batch -> readable(batch).stream().skip(Math.max(0, from - batch.first())))
                        .limit(count)
                        .toList();
    }

    private <R extends Reply> R read(ShardPlacement shard, Query query, Class<R> type) {
        return local.readAnywhere(shard.tablet(), query, type)
                .orElseThrow(() -> new ApiFailure(
                        ErrorShape.SERVICE_UNAVAILABLE,
                        "This node cannot read " + ShardIds.of(shard.index()) + " now."));
    }

    private List<StoredRecord> readable(JournalBatch batch) {
        try {
            return StoredBatches.decode(local.cipher().decrypt(batch.records()));
        } catch (UnreadableData e) {
            return List.of();
        }
    }
}
