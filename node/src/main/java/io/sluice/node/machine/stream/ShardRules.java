package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ShardBatch;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.HostedShardsRow;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Appends to the shards of a tablet and trims them. */
final class ShardRules {
    /** Expired records are unreadable at once and removed this much later, so that one sweep removes many. */
    private static final long TRIM_DELAY_MILLIS = 60_000;

    private ShardRules() {}

    static Optional<HostedShardsRow> find(View view, ResourceId stream) {
        return view.get(StreamTables.HOSTED, new Keys.OfResource(stream));
    }

    static Reply open(StreamCommand.Open command, ApplyContext context) {
        Optional<HostedShardsRow> before = find(context.tx(), command.stream());
        if (before.isEmpty() || before.get().revision() < command.revision()) {
            long expiredBeforeMillis =
                    before.map(row -> row.horizonMillis(context.nowMillis())).orElse(0L);
            long oldestMillis = before.map(HostedShardsRow::oldestMillis).orElse(Long.MAX_VALUE);
            save(
                    command.stream(),
                    new HostedShardsRow(
                            command.name(),
                            command.revision(),
                            command.retentionMillis(),
                            expiredBeforeMillis,
                            oldestMillis,
                            command.shards()),
                    context);
        }
        return Reply.Done.DONE;
    }

    static Reply put(StreamCommand.Put command, ApplyContext context) {
        Tx tx = context.tx();
        Optional<HostedShardsRow> hosted = find(tx, command.stream())
                .filter(row -> command.batches().stream().map(ShardBatch::shard).allMatch(row.shards()::contains));
        if (hosted.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
        }
        List<Long> numbers = new ArrayList<>(command.batches().size());
        for (ShardBatch batch : command.batches()) {
            Journal journal = new Journal(tx, command.stream(), batch.shard());
            numbers.add(journal.append(tx, context.nowMillis(), batch.count(), batch.records()));
        }
        if (hosted.get().oldestMillis() == Long.MAX_VALUE) {
            save(command.stream(), hosted.get().withOldest(context.nowMillis()), context);
        }
        return new StreamReply.Appended(numbers);
    }

    /** Trims the shard with the oldest record. The next sweep follows at once if more is due. */
    static void trim(ResourceId stream, HostedShardsRow hosted, ApplyContext context) {
        long horizonMillis = hosted.horizonMillis(context.nowMillis());
        List<Journal> journals = hosted.shards().stream()
                .map(shard -> new Journal(context.tx(), stream, shard))
                .toList();
        Comparator<Journal> byAge = Comparator.comparingLong(Journal::oldestMillis);
        Collections.min(journals, byAge).trim(context.tx(), batch -> batch.millis() < horizonMillis);
        save(stream, hosted.withOldest(Collections.min(journals, byAge).oldestMillis()), context);
    }

    static long dueMillis(HostedShardsRow hosted) {
        long oldestMillis = hosted.oldestMillis();
        if (oldestMillis == Long.MAX_VALUE || oldestMillis < hosted.expiredBeforeMillis()) {
            return oldestMillis;
        }
        return oldestMillis + hosted.retentionMillis() + TRIM_DELAY_MILLIS;
    }

    private static void save(ResourceId stream, HostedShardsRow hosted, ApplyContext context) {
        context.tx().put(StreamTables.HOSTED, new Keys.OfResource(stream), hosted);
        context.due(stream, dueMillis(hosted));
    }
}
