package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.machine.part.StoredEpochs;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.JournalSummary;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.model.stream.StreamSetting;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.state.DamagedRowException;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.journal.CursorRow;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.state.stream.HostedShardsRow;
import io.sluice.node.state.stream.ShardClaim;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Answers the queries of streams. */
final class StreamQueries {
    private static final int BLOCKS_AHEAD = 4;

    Reply answer(StreamQuery query, ReadContext context) {
        return switch (query) {
            case StreamQuery.Blocks blocks -> BlockRules.page(blocks, context.view());
            case StreamQuery.Describe describe -> describe(describe, context);
            case StreamQuery.Seek seek -> seek(seek, context);
            case StreamQuery.Read read -> read(read, context);
            case StreamQuery.Statistics statistics -> statistics(statistics, context);
            case StreamQuery.Consumers consumers ->
                new StreamReply.Consumers(ConsumerRules.all(context.view(), consumers.stream()));
            case StreamQuery.Inventory inventory -> inventory(inventory, context);
            case StreamQuery.Inspect inspect -> inspect(inspect, context);
            case StreamQuery.Delivered delivered -> delivered(delivered, context);
            case StreamQuery.Lag lag -> lag(lag, context);
            case StreamQuery.Watch watch -> watch(watch, context);
            case StreamQuery.TierShards tier -> TierRules.shards(tier, context);
            case StreamQuery.DueGarbage due -> TierRules.dueGarbage(due.after(), context);
            case StreamQuery.Archived archived -> archived(archived, context);
        };
    }

    private Reply describe(StreamQuery.Describe query, ReadContext context) {
        View view = context.view();
        return DefinitionRules.with(
                view,
                query.stream(),
                definition -> new StreamReply.Described(
                        definition,
                        query.withShards() ? ShardPlan.stored(view, query.stream()) : List.of(),
                        context.downtimes(),
                        query.withShards() ? StoredEpochs.get(view, query.stream()) : Epochs.NONE));
    }

    private Reply seek(StreamQuery.Seek query, ReadContext context) {
        return withShard(query.stream(), query.shard(), context, (hosted, journal) -> {
            long number = query.millis() > context.nowMillis()
                    ? journal.next()
                    : new ShardBlocks(context.view(), query.stream(), query.shard())
                            .find(1, query.millis(), journal)
                            .map(TierBlock::first)
                            .orElseGet(() -> journal.seek(query.millis()));
            return new StreamReply.Position(number, context.nowMillis());
        });
    }

    private Reply read(StreamQuery.Read query, ReadContext context) {
        return withShard(query.stream(), query.shard(), context, (hosted, journal) -> {
            long horizonMillis = hosted.horizonMillis(context.nowMillis(), context.downtimes());
            ShardBlocks blocks = new ShardBlocks(context.view(), query.stream(), query.shard());
            Optional<TierBlock> tiered = blocks.find(query.from(), horizonMillis, journal);
            if (tiered.isPresent()) {
                List<TierBlock> ahead = blocks.from(tiered.get().first(), BLOCKS_AHEAD).stream()
                        .filter(block -> block.first() < journal.first())
                        .toList();
                return new StreamReply.Tiered(
                        ahead, horizonMillis, journal.next(), context.nowMillis(), hosted.isClosed(query.shard()));
            }
            try {
                List<JournalBatch> batches = journal.readSince(horizonMillis, query.from(), query.countMax());
                return new StreamReply.Batches(
                        batches, journal.next(), context.nowMillis(), hosted.isClosed(query.shard()));
            } catch (DamagedRowException damaged) {
                return new Reply.Rejected(RejectionCode.RECORDS_DAMAGED);
            }
        });
    }

    private Reply statistics(StreamQuery.Statistics query, ReadContext context) {
        List<JournalSummary> journals = new ArrayList<>();
        context.view().scan(StreamTables.HOSTED, Keys.OfResource.FIRST, Keys.OfResource.END, (key, hosted) -> {
            for (int shard : hosted.shards()) {
                journals.add(
                        new Journal(context.view(), key.resource(), shard).summary(hosted.name(), context.nowMillis()));
            }
            return journals.size() < query.countMax();
        });
        return new StreamReply.Statistics(journals);
    }

    private Reply inventory(StreamQuery.Inventory query, ReadContext context) {
        int[] shards = {0};
        List<ResourceId> onDemand = new ArrayList<>();
        int[] streams = {0};
        long[] resumeAfter = {0};
        Keys.OfResource first = new Keys.OfResource(new ResourceId(query.after() + 1));
        context.view().scan(StreamTables.DEFINITIONS, first, Keys.OfResource.END, (key, definition) -> {
            if (query.account().isEmpty()
                    || context.view()
                            .get(CatalogTables.RESOURCES, key)
                            .filter(row -> row.name().kind() == ResourceKind.STREAM
                                    && row.name().account().equals(query.account()))
                            .isPresent()) {
                shards[0] += definition.shardCount();
                if (definition.has(StreamSetting.ON_DEMAND)) {
                    onDemand.add(key.resource());
                }
            }
            resumeAfter[0] = ++streams[0] == query.streamsMax() ? key.resource().value() : 0;
            return resumeAfter[0] == 0;
        });
        return new StreamReply.Inventory(shards[0], onDemand, resumeAfter[0]);
    }

    private Reply inspect(StreamQuery.Inspect query, ReadContext context) {
        return withShard(
                query.stream(),
                query.shard(),
                context,
                (hosted, journal) -> new StreamReply.Inspected(
                        hosted.layout(),
                        ShardStates.find(context.view(), query.stream(), query.shard()).claims().stream()
                                .map(ShardClaim::subscription)
                                .toList()));
    }

    private Reply delivered(StreamQuery.Delivered query, ReadContext context) {
        return new StreamReply.Delivered(query.cursors().stream()
                .map(cursor -> context.view()
                        .get(
                                JournalTables.CURSORS,
                                new Keys.InLine(query.stream(), query.topic().value(), cursor))
                        .map(CursorRow::next)
                        .orElse(0L))
                .toList());
    }

    private Reply watch(StreamQuery.Watch query, ReadContext context) {
        return new StreamReply.ReadableShards(query.positions().stream()
                .filter(position -> !isAtOpenEnd(query.stream(), position, context))
                .map(ShardPosition::shard)
                .toList());
    }

    private boolean isAtOpenEnd(ResourceId stream, ShardPosition position, ReadContext context) {
        return lag(new StreamQuery.Lag(stream, position.shard(), position.next()), context)
                        instanceof StreamReply.Lag lag
                && lag.records() == 0
                && !context.view()
                        .get(StreamTables.HOSTED, new Keys.OfResource(stream))
                        .orElseThrow()
                        .isClosed(position.shard());
    }

    private Reply lag(StreamQuery.Lag query, ReadContext context) {
        return withShard(query.stream(), query.shard(), context, (hosted, journal) -> {
            Optional<TierBlock> tiered = new ShardBlocks(context.view(), query.stream(), query.shard())
                    .find(query.from(), hosted.horizonMillis(context.nowMillis(), context.downtimes()), journal);
            if (tiered.isPresent()) {
                long from = Math.max(query.from(), tiered.get().first());
                return new StreamReply.Lag(
                        from,
                        journal.next() - from,
                        context.nowMillis() - tiered.get().firstMillis());
            }
            long horizonMillis = hosted.horizonMillis(context.nowMillis(), context.downtimes());
            long first = Math.min(journal.next(), Math.max(query.from(), journal.first()));
            // Most readers are near the end, and need no search of the whole shard.
            if (first < journal.next() && journal.millisOf(first) < horizonMillis) {
                first = journal.seek(horizonMillis);
            }
            long records = journal.next() - first;
            return new StreamReply.Lag(
                    first, records, records == 0 ? 0 : context.nowMillis() - journal.millisOf(first));
        });
    }

    private Reply archived(StreamQuery.Archived query, ReadContext context) {
        return new StreamReply.Archived(
                ShardArchive.read(context.view(), query.stream(), query.from(), query.countMax()));
    }

    private static Reply withShard(
            ResourceId stream, int shard, ReadContext context, BiFunction<HostedShardsRow, Journal, Reply> rule) {
        return ShardArchive.hostedWith(context.view(), stream, shard)
                .map(hosted -> rule.apply(hosted, new Journal(context.view(), stream, shard)))
                .orElse(new Reply.Rejected(RejectionCode.RESOURCE_MISSING));
    }
}
