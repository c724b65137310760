package io.sluice.node.machine.stream;

import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.stream.TieredShardRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the blocks that the tier has of one shard. Numbers between them belong to records that had expired. */
record ShardBlocks(View view, ResourceId stream, int shard) {
    TieredShardRow row() {
        return view.get(StreamTables.TIERED, new Keys.InResource(stream, shard)).orElse(new TieredShardRow(0, 0));
    }

    /** Begins with the block that has a record, or else with the next. */
    List<TierBlock> from(long number, int countMax) {
        List<TierBlock> blocks = new ArrayList<>();
        view.scan(
                StreamTables.BLOCKS,
                key(number),
                key(-1L),
                (key, block) -> blocks.add(block) && blocks.size() < countMax);
        return blocks;
    }

    /** The first block with a record from a number and a time on, unless the journal still has that record. */
    Optional<TierBlock> find(long number, long millis, Journal journal) {
        long low = number;
        long high = number >= journal.first() || millis > journal.oldestMillis()
                ? 0
                : Math.min(journal.first(), row().next());
        Optional<TierBlock> found = Optional.empty();
        // The first probe usually ends the search.
        for (long probe = low; low < high; probe = low + (high - low) / 2) {
            TierBlock block = from(probe, 1).get(0);
            if (block.lastMillis() < millis) {
                low = block.next();
            } else {
                found = Optional.of(block);
                high = Math.min(probe, block.first());
            }
        }
        return found.filter(block -> block.first() < journal.first());
    }

    Keys.InLine key(long number) {
        return new Keys.InLine(stream, shard, number);
    }
}
