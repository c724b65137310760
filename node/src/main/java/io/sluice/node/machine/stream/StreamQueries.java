package io.sluice.node.machine.stream;

import io.sluice.node.command.JournalBatch;
import io.sluice.node.command.JournalSummary;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.HostedShardsRow;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Answers the queries of streams. */
final class StreamQueries implements StreamQuery.Rules<ReadContext, Reply> {
    @Override
    public Reply describe(StreamQuery.Describe query, ReadContext context) {
        View view = context.view();
        return DefinitionRules.with(view, query.stream(), definition -> {
            List<ShardPlacement> shards = new ArrayList<>();
            if (query.withShards()) {
                view.scan(
                        StreamTables.SHARDS,
                        new Keys.InResource(query.stream(), 0),
                        new Keys.InResource(query.stream(), -1L),
                        (key, shard) -> shards.add(shard));
            }
            return new StreamReply.Described(definition, shards);
        });
    }

    @Override
    public Reply seek(StreamQuery.Seek query, ReadContext context) {
        return withShard(query.stream(), query.shard(), context, (hosted, journal) -> {
            long number = query.millis() > context.nowMillis() ? journal.next() : journal.seek(query.millis());
            return new StreamReply.Position(number, context.nowMillis());
        });
    }

    @Override
    public Reply read(StreamQuery.Read query, ReadContext context) {
        return withShard(query.stream(), query.shard(), context, (hosted, journal) -> {
            long horizonMillis = hosted.horizonMillis(context.nowMillis());
            List<JournalBatch> batches = journal.read(query.from(), query.countMax());
            if (!batches.isEmpty() && batches.get(0).millis() < horizonMillis) {
                batches = journal.read(journal.seek(horizonMillis), query.countMax());
            }
            return new StreamReply.Batches(batches, journal.next(), context.nowMillis());
        });
    }

    @Override
    public Reply statistics(StreamQuery.Statistics query, ReadContext context) {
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

    private static Reply withShard(
            ResourceId stream, int shard, ReadContext context, BiFunction<HostedShardsRow, Journal, Reply> rule) {
        return ShardRules.find(context.view(), stream)
                .filter(hosted -> hosted.shards().contains(shard))
                .map(hosted -> rule.apply(hosted, new Journal(context.view(), stream, shard)))
                .orElse(new Reply.Rejected(RejectionCode.RESOURCE_MISSING));
    }
}
