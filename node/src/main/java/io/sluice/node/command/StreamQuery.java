package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.model.stream.TierGarbage;
import java.util.List;

/** Queries of streams. Describe, Consumers and Inventory go to the catalog, all others to the tablets of shards. */
@Proto("stream")
public sealed interface StreamQuery extends Query {
    <T, R> R accept(Rules<T, R> rules, T context);


    /** Visitor with one method per query. */
    interface Rules<T, R> {
        R blocks(Blocks query, T context);

        R describe(Describe query, T context);

        R seek(Seek query, T context);

        R read(Read query, T context);

        R statistics(Statistics query, T context);

        R consumers(Consumers query, T context);

        R inventory(Inventory query, T context);

        R inspect(Inspect query, T context);

        R delivered(Delivered query, T context);

        R lag(Lag query, T context);

        R watch(Watch query, T context);

        R tierShards(TierShards query, T context);

        R dueGarbage(DueGarbage query, T context);

        R archived(Archived query, T context);
    }

    /**
     * Reads the definition of a stream.
     *
     * @param withShards whether the reply lists the shards
     */
    record Describe(ResourceId stream, boolean withShards) implements StreamQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.describe(this, context);
        }
    }

    /**
     * Finds the first record of a shard that arrived at or after a time.
     *
     * @param millis log time
     */
    record Seek(ResourceId stream, int shard, long millis) implements StreamQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.seek(this, context);
        }
    }

    /**
     * Reads whole batches of records that have not expired.
     *
     * @param from lowest number wanted; the first batch may begin before it
     * @param countMax no further batch is read after this many records
     */
    record Read(ResourceId stream, int shard, long from, int countMax) implements StreamQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.read(this, context);
        }
    }

    /** Reads the figures of a tablet's shards. */
    record Statistics(int countMax) implements StreamQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.statistics(this, context);
        }
    }

    /** Lists the registered consumers. */
    record Consumers(ResourceId stream) implements StreamQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.consumers(this, context);
        }
    }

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

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.inventory(this, context);
        }
    }

    /** Reads the layout that a tablet accepts, and the subscriptions of one of its shards. */
    record Inspect(ResourceId stream, int shard) implements StreamQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.inspect(this, context);
        }
    }

    /** Reads how far a topic has delivered to the shards of a tablet. */
    record Delivered(ResourceId stream, ResourceId topic, List<Long> cursors) implements StreamQuery {
        public Delivered {
            cursors = List.copyOf(cursors);
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.delivered(this, context);
        }
    }

    /** Measures the records of a shard from a number on, without reading them. */
    record Lag(ResourceId stream, int shard, long from) implements StreamQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.lag(this, context);
        }
    }

    /** Replies with {@link StreamReply.ReadableShards}. While that is empty, the leader waits up to this time. */
    record Watch(ResourceId stream, List<ShardPosition> positions, long waitMillis) implements StreamQuery {
        public Watch {
            positions = List.copyOf(positions);
        }


        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.watch(this, context);
        }
    }

    /** A page of a tablet's shards from this one on: those with objects, or else those that have had records. */
    record TierShards(ResourceId stream, int shard, boolean uploaded) implements StreamQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.tierShards(this, context);
        }
    }

    /** The first objects after a given one whose time has come. Never sent to another node. */
    record DueGarbage(TierGarbage after) implements StreamQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.dueGarbage(this, context);
        }
    }

    /** The archived shards from an index on; for the catalog. */
    record Archived(ResourceId stream, int from, int countMax) implements StreamQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.archived(this, context);
        }
    }

    /** A page of a tablet's blocks from a record on; if {@code local}, those whose records this shard still has. */
    record Blocks(ResourceId stream, int shard, long from, boolean local) implements StreamQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.blocks(this, context);
        }
    }
}
