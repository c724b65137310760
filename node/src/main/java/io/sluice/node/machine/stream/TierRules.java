package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.node.model.stream.TierShard;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.stream.TieredShardRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps account of the objects in the tier, which the rules never touch. Every unexpired record is in the journal or in
 * a committed object, and every object is committed or garbage.
 */
final class TierRules {
    private static final int PAGE = 100;
    private static final int EXPIRED_BLOCKS_MAX = 1_000;

    private TierRules() {}

    static Reply addGarbage(TierGarbage garbage, Tx tx) {
        tx.put(StreamTables.GARBAGE, key(garbage), garbage);
        return Reply.Done.DONE;
    }

    static Reply forget(StreamCommand.ForgetObjects command, Tx tx) {
        command.objects().forEach(garbage -> tx.delete(StreamTables.GARBAGE, key(garbage)));
        return Reply.Done.DONE;
    }

    static Reply commit(StreamCommand.CommitObject command, ApplyContext context) {
        Tx tx = context.tx();
        ShardBlocks blocks = new ShardBlocks(tx, command.stream(), command.shard());
        TieredShardRow before = blocks.row();
        long horizonMillis = horizonMillis(blocks, context.nowMillis());
        long first = command.blocks().get(0).first();
        if (horizonMillis == Long.MAX_VALUE
                || !isPlanned(command.plan(), context)
                || first < before.next()
                || first > Math.max(before.next(), journal(blocks).seek(horizonMillis))) {
            return new Reply.Rejected(RejectionCode.UPLOAD_REFUSED);
        }
        tx.delete(StreamTables.GARBAGE, key(command.plan()));
        TieredShardRow row = before;
        for (TierBlock block : command.blocks()) {
            tx.put(StreamTables.BLOCKS, blocks.key(block.next() - 1), block);
            row = new TieredShardRow(block.next(), row.bytes() + block.size());
        }
        tx.put(StreamTables.TIERED, new Keys.InResource(command.stream(), command.shard()), row);
        return new StreamReply.TierShards(List.of(state(blocks, context.nowMillis())));
    }

    /** Whether an object can still be saved from deletion. */
    static boolean isPlanned(TierGarbage plan, ApplyContext context) {
        return context.nowMillis() < plan.dueMillis()
                && context.tx().get(StreamTables.GARBAGE, key(plan)).isPresent();
    }

    static Reply trim(StreamCommand.TrimTiered command, ApplyContext context) {
        ShardBlocks blocks = new ShardBlocks(context.tx(), command.stream(), command.shard());
        long uploaded = Math.min(blocks.row().next(), command.before() == 0 ? Long.MAX_VALUE : command.before());
        journal(blocks)
                .trim(
                        context.tx(),
                        batch -> batch.next() <= uploaded
                                && context.nowMillis() - batch.millis() >= command.localMillis());
        if (state(blocks, context.nowMillis()).expired()) {
            expire(blocks, command.deleteDelayMillis(), context);
        }
        return new StreamReply.TierShards(List.of(state(blocks, context.nowMillis())));
    }

    /** An object becomes garbage with its last block. */
    private static void expire(ShardBlocks blocks, long delayMillis, ApplyContext context) {
        Tx tx = context.tx();
        long horizonMillis = horizonMillis(blocks, context.nowMillis());
        List<TierBlock> oldest = blocks.from(0, EXPIRED_BLOCKS_MAX + 1);
        long bytes = blocks.row().bytes();
        int count = 0;
        while (count < Math.min(oldest.size(), EXPIRED_BLOCKS_MAX)
                && oldest.get(count).lastMillis() < horizonMillis) {
            TierBlock block = oldest.get(count++);
            tx.delete(StreamTables.BLOCKS, blocks.key(block.next() - 1));
            bytes -= block.size();
            if (count == oldest.size() || !oldest.get(count).object().equals(block.object())) {
                addGarbage(new TierGarbage(context.nowMillis() + delayMillis, block.object()), tx);
            }
        }
        Keys.InResource key = new Keys.InResource(blocks.stream(), blocks.shard());
        if (count == oldest.size()) {
            tx.delete(StreamTables.TIERED, key);
        } else {
            tx.put(StreamTables.TIERED, key, new TieredShardRow(blocks.row().next(), bytes));
        }
    }

    /** The journals of topics are among them, with nothing to do. */
    static Reply shards(StreamQuery.TierShards query, ReadContext context) {
        List<Keys.InResource> keys = new ArrayList<>();
        Table<Keys.InResource, ?> table = query.uploaded() ? StreamTables.TIERED : JournalTables.JOURNALS;
        context.view()
                .scan(
                        table,
                        new Keys.InResource(query.stream(), query.shard()),
                        new Keys.InResource(Keys.OfResource.END.resource(), 0),
                        (key, row) -> keys.add(key) && keys.size() < PAGE);
        return new StreamReply.TierShards(keys.stream()
                .map(key ->
                        state(new ShardBlocks(context.view(), key.resource(), (int) key.number()), context.nowMillis()))
                .toList());
    }

    static Reply dueGarbage(TierGarbage after, ReadContext context) {
        List<TierGarbage> due = new ArrayList<>();
        Keys.Text end = key(new TierGarbage(context.nowMillis(), ""));
        context.view()
                .scan(
                        StreamTables.GARBAGE,
                        after.dueMillis() < context.nowMillis() ? key(after) : end,
                        end,
                        (key, garbage) -> garbage.equals(after) || (due.add(garbage) && due.size() < PAGE));
        return new StreamReply.DueGarbage(due);
    }

    private static TierShard state(ShardBlocks blocks, long nowMillis) {
        long horizonMillis = horizonMillis(blocks, nowMillis);
        Journal journal = journal(blocks);
        TieredShardRow row = blocks.row();
        long from =
                horizonMillis == Long.MAX_VALUE ? journal.next() : Math.max(row.next(), journal.seek(horizonMillis));
        long waiting = Math.max(0, journal.next() - from);
        return new TierShard(
                blocks.stream(),
                blocks.shard(),
                from,
                journal.bytes() / Math.max(1, journal.next() - journal.first()) * waiting,
                waiting == 0 ? Long.MAX_VALUE : journal.millisOf(from),
                journal.first() < row.next() ? journal.oldestMillis() : Long.MAX_VALUE,
                row.bytes(),
                row.next() > 0 && blocks.from(0, 1).get(0).lastMillis() < horizonMillis);
    }

    /** All records of a shard that is gone have expired. */
    private static long horizonMillis(ShardBlocks blocks, long nowMillis) {
        return ShardArchive.hostedWith(blocks.view(), blocks.stream(), blocks.shard())
                .map(hosted -> hosted.horizonMillis(nowMillis, TabletTables.downtimes(blocks.view())))
                .orElse(Long.MAX_VALUE);
    }

    private static Journal journal(ShardBlocks blocks) {
        return new Journal(blocks.view(), blocks.stream(), blocks.shard());
    }

    static Keys.Text key(TierGarbage garbage) {
        String millis = Long.toHexString(garbage.dueMillis());
        return new Keys.Text("0".repeat(2 * Long.BYTES - millis.length()) + millis + garbage.object());
    }
}
