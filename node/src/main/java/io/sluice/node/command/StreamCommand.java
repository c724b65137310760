package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.RateLimit;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Commands of streams. Open, Put, Stage, Seal and Claim go to the tablets of shards, all others to the catalog. */
@Proto("stream")
public sealed interface StreamCommand extends Command {
    ResourceId stream();

    /** Gives a reserved stream its settings, and places its shards. */
    record Define(ResourceId stream, int shardCount, SortedMap<String, String> settings, SortedMap<String, String> tags)
            implements StreamCommand {
        public Define {
            settings = new TreeMap<>(settings);
            tags = new TreeMap<>(tags);
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /**
     * Begins a new revision with another retention period.
     *
     * @param increase whether the period may only grow, or only shrink
     */
    record ChangeRetention(ResourceId stream, int retentionHours, boolean increase) implements StreamCommand {}

    /**
     * Adds and removes tags.
     *
     * @param consumer whose tags; empty for the stream
     */
    record ChangeTags(ResourceId stream, String consumer, SortedMap<String, String> added, List<String> removed)
            implements StreamCommand {
        public ChangeTags {
            added = new TreeMap<>(added);
            removed = List.copyOf(removed);
        }
    }

    /** Records that all shards have learned a revision. Idempotent. */
    record Confirm(ResourceId stream, long revision) implements StreamCommand {}

    /**
     * Creates the shards of a tablet or brings them to a revision. Idempotent.
     *
     * @param shards their indexes; all others are deleted
     * @param closed those that take no more records
     */
    record Open(
            ResourceId stream,
            String name,
            long revision,
            long retentionMillis,
            List<Integer> shards,
            List<Integer> closed,
            int layout)
            implements StreamCommand {
        public Open {
            shards = List.copyOf(shards);
            closed = List.copyOf(closed);
        }
    }

    /**
     * Appends records to shards of one tablet.
     *
     * @param layout the layout that chose the shards
     * @param upload whose pieces precede the bytes of the only batch; 0 for none
     */
    record Put(ResourceId stream, List<ShardBatch> batches, int layout, RateLimit limit, long upload)
            implements StreamCommand {
        public Put {
            batches = List.copyOf(batches);
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /**
     * Keeps a piece of a record that is too large for one command.
     *
     * @param position from 0
     */
    record Stage(ResourceId stream, long upload, int position, Bytes piece) implements StreamCommand {

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /**
     * Changes settings. The reply has their former values.
     *
     * @param consumer whose policy; empty for the stream
     * @param settings an empty value removes one
     */
    record Configure(ResourceId stream, String consumer, SortedMap<String, String> settings) implements StreamCommand {
        public Configure {
            settings = new TreeMap<>(settings);
        }
    }

    /**
     * Begins a revision in which two children replace a shard.
     *
     * @param hashKey the first of the upper child
     */
    record Split(ResourceId stream, int shard, String hashKey) implements StreamCommand {}

    /** Begins a revision in which one child replaces two adjacent shards. */
    record Merge(ResourceId stream, int lower, int upper) implements StreamCommand {}

    /** Begins a revision with a number of shards of equal width. */
    record Scale(ResourceId stream, int shardCount) implements StreamCommand {}

    /** Registers a consumer. */
    record Register(ResourceId stream, String consumer, SortedMap<String, String> tags) implements StreamCommand {
        public Register {
            tags = new TreeMap<>(tags);
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Removes a consumer. */
    record Deregister(ResourceId stream, String consumer) implements StreamCommand {}

    /** Gives a consumer's right to read a shard to a new subscription. */
    record Claim(ResourceId stream, int shard, String consumer, long subscription) implements StreamCommand {}

    /** Replaces the shards that belong on another tablet. The stream first takes spare ones until it owns so many. */
    record Spread(ResourceId stream, int dedicatedTablets) implements StreamCommand {

        @Override
        public boolean takesSpareTablets() {
            return dedicatedTablets > 0;
        }
    }

    /** Records an object before it is uploaded. It is garbage unless it is committed before it is due. */
    record PlanObject(ResourceId stream, TierGarbage plan) implements StreamCommand {}

    /** Makes an uploaded object part of a shard. Rejected if it is late, or does not continue the earlier ones. */
    record CommitObject(ResourceId stream, int shard, TierGarbage plan, List<TierBlock> blocks)
            implements StreamCommand {
        public CommitObject {
            blocks = List.copyOf(blocks);
        }
    }

    /**
     * Removes some uploaded records that are older than {@code localMillis} from the tablet, and turns some expired
     * objects into garbage. Replies with what is left to do, as {@link StreamReply.TierShards}.
     */
    record TrimTiered(ResourceId stream, int shard, long localMillis, long deleteDelayMillis, long before)
            implements StreamCommand {}

    /** Forgets garbage of any stream after it was deleted. */
    record ForgetObjects(List<TierGarbage> objects) implements StreamCommand {
        public ForgetObjects {
            objects = List.copyOf(objects);
        }

        @Override
        public ResourceId stream() {
            return new ResourceId(0);
        }
    }

    /** Records the keys of blocks, and moves them to a planned copy of their object if there is one. */
    record UpdateBlocks(ResourceId stream, int shard, List<TierBlock> blocks, Optional<TierGarbage> copy)
            implements StreamCommand {

        public UpdateBlocks {
            blocks = List.copyOf(blocks);
        }
    }

    /** Forgets the upload of the records from a number on, as far as they are still on the disks. */
    record UploadAgain(ResourceId stream, int shard, long from, long deleteDelayMillis) implements StreamCommand {}

    /** Has the shards of a tablet refuse puts for a time. That ends by itself, because the deletion may never come. */
    record Seal(ResourceId stream, long millis) implements StreamCommand {
        @Override
        public int formatMin() {
            return Format.SEALED_SHARDS;
        }
    }

    /** Deletes some direct puts that precede a checkpoint and are an hour old. Replies with the first one left. */
    record TrimDelivered(ResourceId stream, int shard, long before) implements StreamCommand {}
}
