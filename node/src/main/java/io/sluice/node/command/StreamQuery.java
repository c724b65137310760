package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.model.stream.TierGarbage;
import java.util.List;

/** Queries of streams. Describe, Consumers and Inventory go to the catalog, all others to the tablets of shards. */
@Proto("stream")
public sealed interface StreamQuery extends Query {

    /**
     * Reads the definition of a stream.
     *
     * @param withShards whether the reply lists the shards
     */
    record Describe(ResourceId stream, boolean withShards) implements StreamQuery {}

    /**
     * Finds the first record of a shard that arrived at or after a time.
     *
     * @param millis log time
     */
    record Seek(ResourceId stream, int shard, long millis) implements StreamQuery {}

    /**
     * Reads whole batches of records that have not expired.
     *
     * @param from lowest number wanted; the first batch may begin before it
     * @param countMax no further batch is read after this many records
     */
    record Read(ResourceId stream, int shard, long from, int countMax) implements StreamQuery {}

    /** Reads the figures of a tablet's shards. */
    record Statistics(int countMax) implements StreamQuery {}

    /** Lists the registered consumers. */
    record Consumers(ResourceId stream) implements StreamQuery {}

    /**
     * Counts the shards of an account and lists its on-demand streams, within a page of all streams.
     *
     * @param account empty for all
     * @param after only streams with a greater id
     * @param streamsMax how many streams of any account to look at. Release 0.4 sends 0, for no limit
     */
    record Inventory(String account, long after, int streamsMax) implements StreamQuery {

        public static Inventory after(String account, long stream) {
            return new Inventory(account, stream, Limits.PAGE_MAX);
        }
    }

    /** Reads the layout that a tablet accepts, and the subscriptions of one of its shards. */
    record Inspect(ResourceId stream, int shard) implements StreamQuery {}

    /** Reads how far a topic has delivered to the shards of a tablet. */
    record Delivered(ResourceId stream, ResourceId topic, List<Long> cursors) implements StreamQuery {
        public Delivered {
            cursors = List.copyOf(cursors);
        }
    }

    /** Measures the records of a shard from a number on, without reading them. */
    record Lag(ResourceId stream, int shard, long from) implements StreamQuery {}

    /** Replies with {@link StreamReply.ReadableShards}. While that is empty, the leader waits up to this time. */
    record Watch(ResourceId stream, List<ShardPosition> positions, long waitMillis) implements StreamQuery {
        public Watch {
            positions = List.copyOf(positions);
        }
    }

    /** A page of a tablet's shards from this one on: those with objects, or else those that have had records. */
    record TierShards(ResourceId stream, int shard, boolean uploaded) implements StreamQuery {}

    /** The first objects after a given one whose time has come. Never sent to another node. */
    record DueGarbage(TierGarbage after) implements StreamQuery {}

    /** The archived shards from an index on; for the catalog. */
    record Archived(ResourceId stream, int from, int countMax) implements StreamQuery {}

    /** A page of a tablet's blocks from a record on; if {@code local}, those whose records this shard still has. */
    record Blocks(ResourceId stream, int shard, long from, boolean local) implements StreamQuery {}
}
