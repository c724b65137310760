package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.stream.LocatedBlock;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.stream.TieredShardRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Lists and changes the rows of committed objects, for checks and repairs of the tier. */
final class BlockRules {
    private static final int PAGE = 500;

    private BlockRules() {}

    static Reply page(StreamQuery.Blocks query, View view) {
        ShardBlocks shard = new ShardBlocks(view, query.stream(), query.shard());
        List<LocatedBlock> page = new ArrayList<>();
        view.scan(
                StreamTables.BLOCKS,
                shard.key(query.local() ? new Journal(view, query.stream(), query.shard()).first() : query.from()),
                query.local() ? shard.key(-1L) : new Keys.InLine(Keys.OfResource.END.resource(), 0, 0),
                (key, block) ->
                        page.add(new LocatedBlock(key.resource(), (int) key.line(), block)) && page.size() < PAGE);
        return new StreamReply.Blocks(page);
    }

    /** Blocks that have expired or changed meanwhile are left out. A copy that no block uses stays garbage. */
    static Reply update(StreamCommand.UpdateBlocks command, ApplyContext context) {
        if (command.copy().filter(plan -> !TierRules.isPlanned(plan, context)).isPresent()) {
            return new Reply.Rejected(RejectionCode.UPLOAD_REFUSED);
        }
        Tx tx = context.tx();
        for (TierBlock block : command.blocks()) {
            Keys.InLine key = new Keys.InLine(command.stream(), command.shard(), block.next() - 1);
            tx.get(StreamTables.BLOCKS, key)
                    .filter(stored -> stored.object().equals(block.object()))
                    .ifPresent(stored -> {
                        tx.put(
                                StreamTables.BLOCKS,
                                key,
                                stored.with(
                                        command.copy().map(TierGarbage::object).orElse(stored.object()), block.keys()));
                        command.copy().ifPresent(plan -> tx.delete(StreamTables.GARBAGE, TierRules.key(plan)));
                    });
        }
        return Reply.Done.DONE;
    }

    static Reply uploadAgain(StreamCommand.UploadAgain command, ApplyContext context) {
        Tx tx = context.tx();
        ShardBlocks blocks = new ShardBlocks(tx, command.stream(), command.shard());
        Journal journal = new Journal(tx, command.stream(), command.shard());
        long from = Math.max(command.from(), journal.first());
        if (from >= journal.next()) {
            return Reply.Done.DONE;
        }
        long bytes = blocks.row().bytes();
        SortedSet<String> unused = new TreeSet<>();
        for (TierBlock block : blocks.from(from, Integer.MAX_VALUE)) {
            tx.delete(StreamTables.BLOCKS, blocks.key(block.next() - 1));
            if (block.first() < from) {
                tx.put(StreamTables.BLOCKS, blocks.key(from - 1), block.before(from, journal.millisOf(from)));
            } else {
                bytes -= block.size();
                unused.add(block.object());
            }
        }
        Keys.InResource key = new Keys.InResource(command.stream(), command.shard());
        Optional<TierBlock> last = last(blocks, from);
        if (last.isPresent()) {
            unused.remove(last.get().object());
            tx.put(StreamTables.TIERED, key, new TieredShardRow(last.get().next(), bytes));
        } else {
            tx.delete(StreamTables.TIERED, key);
        }
        unused.forEach(object ->
                TierRules.addGarbage(new TierGarbage(context.nowMillis() + command.deleteDelayMillis(), object), tx));
        return Reply.Done.DONE;
    }

    /** A binary search, because tables have no backward scan. No block has a record from {@code end} on. */
    private static Optional<TierBlock> last(ShardBlocks blocks, long end) {
        Optional<TierBlock> last = Optional.empty();
        long low = 0;
        long high = end;
        while (low < high) {
            long middle = low + (high - low) / 2;
            List<TierBlock> found = blocks.from(middle, 1);
            if (found.isEmpty()) {
                high = middle;
            } else {
                last = Optional.of(found.get(0));
                low = found.get(0).next();
            }
        }
        return last;
    }
}
