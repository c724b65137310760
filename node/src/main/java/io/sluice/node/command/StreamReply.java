package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.JournalSummary;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.LocatedBlock;
import io.sluice.node.model.stream.RegisteredConsumer;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.node.model.stream.TierShard;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replies of streams. */
@Proto("stream")
public sealed interface StreamReply extends Reply {

    /** The definition of a stream. The epochs come only with the shards. */
    record Described(
            StreamDefinition definition,
            List<ShardPlacement> shards,
            @Proto(inline = true) Downtimes downtimes,
            @Proto(inline = true) Epochs epochs)
            implements StreamReply {
        public Described {
            shards = List.copyOf(shards);
        }
    }

    /**
     * The result of a put.
     *
     * @param numbers the number of the first record of each batch; 0 if its shard was over the rate limit
     */
    record Appended(List<Long> numbers) implements StreamReply {
        public Appended {
            numbers = List.copyOf(numbers);
        }
    }

    /**
     * A place in a shard.
     *
     * @param number the record that was sought, or the next number if there is none
     */
    record Position(long number, long nowMillis) implements StreamReply {}

    /**
     * Records of a shard.
     *
     * @param next number that the shard's next record gets
     * @param closed whether it never gets one
     */
    record Batches(List<JournalBatch> batches, long next, long nowMillis, boolean closed) implements StreamReply {
        public Batches {
            batches = List.copyOf(batches);
        }
    }

    /** The figures of a tablet's shards. */
    record Statistics(List<JournalSummary> journals) implements StreamReply {
        public Statistics {
            journals = List.copyOf(journals);
        }
    }

    /** Registered consumers, ordered by name. */
    record Consumers(List<RegisteredConsumer> consumers) implements StreamReply {
        public Consumers {
            consumers = List.copyOf(consumers);
        }
    }

    /**
     * The streams of an account within one page.
     *
     * @param resumeAfter the id after which the next page begins; 0 after the last page
     */
    record Inventory(int openShards, List<ResourceId> onDemand, long resumeAfter) implements StreamReply {
        public Inventory {
            onDemand = List.copyOf(onDemand);
        }
    }

    /** The layout of a tablet and the subscriptions of a shard. */
    record Inspected(int layout, List<Long> subscriptions) implements StreamReply {
        public Inspected {
            subscriptions = List.copyOf(subscriptions);
        }
    }

    /**
     * The positions of cursors.
     *
     * @param next for each, the lowest message number that it has not passed
     */
    record Delivered(List<Long> next) implements StreamReply {
        public Delivered {
            next = List.copyOf(next);
        }
    }

    /**
     * A reshard has begun.
     *
     * @param shardsBefore open shards
     */
    record Resharding(int shardsBefore) implements StreamReply {}

    /**
     * Settings have changed.
     *
     * @param before all of them, as they were
     */
    record Configured(SortedMap<String, String> before) implements StreamReply {
        public Configured {
            before = new TreeMap<>(before);
        }
    }

    /**
     * Unread records that have not expired.
     *
     * @param first the number of the first; without any, the next number of the shard
     * @param ageMillis of the first; 0 without any
     */
    record Lag(long first, long records, long ageMillis) implements StreamReply {}

    /** The shards that have records from a position on, or are closed or gone. */
    record ReadableShards(List<Integer> shards) implements StreamReply {
        public ReadableShards {
            shards = List.copyOf(shards);
        }
    }

    /** Instead of {@link Batches}: the records are in the first of these blocks, except those before the horizon. */
    record Tiered(List<TierBlock> blocks, long horizonMillis, long next, long nowMillis, boolean closed)
            implements StreamReply {
        public Tiered {
            blocks = List.copyOf(blocks);
        }
    }

    /** A page of shards; empty after the last. */
    record TierShards(List<TierShard> shards) implements StreamReply {
        public TierShards {
            shards = List.copyOf(shards);
        }
    }

    /** Objects that may be deleted, oldest first. */
    record DueGarbage(List<TierGarbage> objects) implements StreamReply {
        public DueGarbage {
            objects = List.copyOf(objects);
        }
    }

    /** Archived shards by index. */
    record Archived(List<ArchivedShard> shards) implements StreamReply {
        public Archived {
            shards = List.copyOf(shards);
        }
    }

    /** A page of blocks; empty at the end. */
    record Blocks(List<LocatedBlock> blocks) implements StreamReply {
        public Blocks {
            blocks = List.copyOf(blocks);
        }
    }
}
