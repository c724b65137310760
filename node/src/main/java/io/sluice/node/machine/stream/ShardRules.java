package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Generation;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.RateLimit;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.journal.JournalRow;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.state.stream.HostedShardsRow;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.stream.Upload;
import io.sluice.node.state.tablet.TabletTables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Appends to the shards of a tablet and trims them. */
final class ShardRules {
    /** Expired records are unreadable at once and removed this much later, so that one sweep removes many. */
    private static final long TRIM_DELAY_MILLIS = 60_000;

    /** A restore may take the checkpoint back a little, and should then find the records. */
    private static final long DELIVERED_KEPT_MILLIS = 3_600_000;

    /** A sweep reads one row of each shard, which is less work than removing a message. */
    private static final int SHARDS_PER_CLEANUP_ITEM = 4;

    private ShardRules() {}

    static Optional<HostedShardsRow> find(View view, ResourceId stream) {
        return view.get(StreamTables.HOSTED, new Keys.OfResource(stream));
    }

    static Reply open(StreamCommand.Open command, ApplyContext context) {
        Optional<HostedShardsRow> before = find(context.tx(), command.stream());
        if (before.isEmpty() || before.get().revision() < command.revision()) {
            long expiredBeforeMillis = before.map(row -> row.horizonMillis(context.nowMillis(), context.downtimes()))
                    .orElse(0L);
            long oldestMillis = before.map(HostedShardsRow::oldestMillis).orElse(Long.MAX_VALUE);
            save(
                    command.stream(),
                    new HostedShardsRow(
                            command.name(),
                            command.revision(),
                            command.retentionMillis(),
                            expiredBeforeMillis,
                            oldestMillis,
                            command.shards(),
                            command.closed(),
                            command.layout(),
                            before.map(HostedShardsRow::uploads).orElse(List.of()),
                            before.map(HostedShardsRow::sealedUntilMillis).orElse(0L)),
                    context);
            before.ifPresentOrElse(row -> retire(command, row, context), () -> skipLostNumbers(command, context.tx()));
        }
        return Reply.Done.DONE;
    }

    /** On a tablet that was abandoned, the lost records look to readers and checkpoints as if they had expired. */
    private static void skipLostNumbers(StreamCommand.Open command, Tx tx) {
        long first = TabletTables.firstNumber(tx);
        if (Generation.of(first) > 0) {
            command.shards()
                    .forEach(shard -> tx.put(
                            JournalTables.JOURNALS,
                            new Keys.InResource(command.stream(), shard),
                            new JournalRow(first, first, 0, Long.MAX_VALUE)));
        }
    }

    /** Deletes or archives the shards that have left the map, and wakes the readers of those that close. */
    private static void retire(StreamCommand.Open command, HostedShardsRow before, ApplyContext context) {
        Set<Integer> kept = new TreeSet<>(command.shards());
        Set<Integer> closing = new TreeSet<>(command.closed());
        before.closed().forEach(closing::remove);
        closing.forEach(shard -> context.shardChanged(command.stream(), shard));
        boolean permanent = command.retentionMillis() == Limits.RETENTION_HOURS_UNLIMITED * 3_600_000L;
        before.shards().stream().filter(shard -> !kept.contains(shard)).forEach(shard -> {
            if (permanent && before.closed().contains(shard)) {
                ShardArchive.keepHere(context.tx(), command.stream(), shard);
                return;
            }
            new Journal(context.tx(), command.stream(), shard).delete(context.tx());
            context.tx().delete(StreamTables.STATES, new Keys.InResource(command.stream(), shard));
        });
    }

    static Reply put(StreamCommand.Put command, ApplyContext context) {
        Optional<HostedShardsRow> hosted = find(context.tx(), command.stream());
        if (hosted.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
        }
        if (context.nowMillis() < hosted.get().sealedUntilMillis()) {
            return new Reply.Rejected(RejectionCode.NOT_READY, "the stream is being deleted");
        }
        if (hosted.get().layout() != command.layout()) {
            return new Reply.Rejected(RejectionCode.LAYOUT_CHANGED);
        }
        if (!command.batches().stream()
                .map(ShardBatch::shard)
                .allMatch(hosted.get().shards()::contains)) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
        }
        Tx tx = context.tx();
        List<Long> numbers = new ArrayList<>(command.batches().size());
        for (ShardBatch batch : command.batches()) {
            if (command.limit() != RateLimit.NONE
                    && ShardStates.isOverLimit(command.stream(), batch.shard(), context)) {
                if (command.limit() == RateLimit.WHOLE) {
                    return new Reply.Rejected(RejectionCode.RATE_EXCEEDED);
                }
                numbers.add(0L);
                continue;
            }
            if (command.limit() != RateLimit.NONE) {
                ShardStates.charge(command.stream(), batch, context);
            }
            numbers.add(new Journal(tx, command.stream(), batch.shard())
                    .appendSeparately(tx, context.nowMillis(), batch.count(), batch.records()));
            context.shardChanged(command.stream(), batch.shard());
        }
        if (hosted.get().oldestMillis() == Long.MAX_VALUE) {
            save(command.stream(), hosted.get().withOldestMillis(context.nowMillis()), context);
        }
        return new StreamReply.Appended(numbers);
    }

    static Reply seal(StreamCommand.Seal command, ApplyContext context) {
        find(context.tx(), command.stream())
                .map(hosted -> hosted.withSealedUntilMillis(context.nowMillis() + command.millis()))
                .ifPresent(hosted -> save(command.stream(), hosted, context));
        return Reply.Done.DONE;
    }

    /** Trims the shard with the oldest record. The next sweep follows at once if more is due. */
    static void trim(ResourceId stream, HostedShardsRow hosted, ApplyContext context) {
        long horizonMillis = hosted.horizonMillis(context.nowMillis(), context.downtimes());
        List<Journal> journals = hosted.shards().stream()
                .map(shard -> new Journal(context.tx(), stream, shard))
                .toList();
        journals.stream()
                .min(Comparator.comparingLong(Journal::oldestMillis))
                .ifPresent(oldest -> oldest.expire(context.tx(), horizonMillis, context.cleanup()));
        context.cleanup().spend(journals.size() / SHARDS_PER_CLEANUP_ITEM);
        long archivedMillis = ShardArchive.trim(context.tx(), stream, horizonMillis, context.cleanup());
        save(
                stream,
                hosted.withOldestMillis(
                        journals.stream().mapToLong(Journal::oldestMillis).reduce(archivedMillis, Math::min)),
                context);
    }

    static Reply trimDelivered(StreamCommand.TrimDelivered command, ApplyContext context) {
        Journal journal = new Journal(context.tx(), command.stream(), command.shard());
        journal.trim(
                context.tx(),
                batch -> batch.next() <= command.before()
                        && batch.millis() < context.nowMillis() - DELIVERED_KEPT_MILLIS);
        return new StreamReply.Position(journal.first(), context.nowMillis());
    }

    static long dueMillis(HostedShardsRow hosted, Downtimes downtimes) {
        return hosted.uploads().stream()
                .mapToLong(Upload::expiresMillis)
                .reduce(trimMillis(hosted, downtimes), Math::min);
    }

    private static long trimMillis(HostedShardsRow hosted, Downtimes downtimes) {
        long oldestMillis = hosted.oldestMillis();
        if (oldestMillis == Long.MAX_VALUE || oldestMillis < hosted.expiredBeforeMillis()) {
            return oldestMillis;
        }
        return downtimes.after(oldestMillis, hosted.retentionMillis() + TRIM_DELAY_MILLIS);
    }

    static void save(ResourceId stream, HostedShardsRow hosted, ApplyContext context) {
        context.tx().put(StreamTables.HOSTED, new Keys.OfResource(stream), hosted);
        context.due(stream, dueMillis(hosted, context.downtimes()));
    }
}
