package io.sluice.node.command;

import io.sluice.node.model.ResourceId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replies of streams. */
public sealed interface StreamReply extends Reply {
    <R> R accept(Visitor<R> visitor);

    @Override
    default <R> R match(Cases<R> cases) {
        return cases.stream(this);
    }

    /** Visitor with one method per reply. */
    interface Visitor<R> {
        R described(Described reply);

        R appended(Appended reply);

        R position(Position reply);

        R batches(Batches reply);

        R statistics(Statistics reply);

        R consumers(Consumers reply);

        R inventory(Inventory reply);

        R inspected(Inspected reply);

        R delivered(Delivered reply);

        R resharding(Resharding reply);

        R configured(Configured reply);

        R lag(Lag reply);
    }

    /** The definition of a stream. */
    record Described(StreamDefinition definition, List<ShardPlacement> shards) implements StreamReply {
        public Described {
            shards = List.copyOf(shards);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.described(this);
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

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.appended(this);
        }
    }

    /**
     * A place in a shard.
     *
     * @param number the record that was sought, or the next number if there is none
     */
    record Position(long number, long nowMillis) implements StreamReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.position(this);
        }
    }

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

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.batches(this);
        }
    }

    /** The figures of a tablet's shards. */
    record Statistics(List<JournalSummary> journals) implements StreamReply {
        public Statistics {
            journals = List.copyOf(journals);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.statistics(this);
        }
    }

    /** Registered consumers, ordered by name. */
    record Consumers(List<RegisteredConsumer> consumers) implements StreamReply {
        public Consumers {
            consumers = List.copyOf(consumers);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.consumers(this);
        }
    }

    /** The streams of an account. */
    record Inventory(int openShards, List<ResourceId> onDemand) implements StreamReply {
        public Inventory {
            onDemand = List.copyOf(onDemand);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.inventory(this);
        }
    }

    /** The layout of a tablet and the subscriptions of a shard. */
    record Inspected(int layout, List<Long> subscriptions) implements StreamReply {
        public Inspected {
            subscriptions = List.copyOf(subscriptions);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.inspected(this);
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

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.delivered(this);
        }
    }

    /**
     * A reshard has begun.
     *
     * @param shardsBefore open shards
     */
    record Resharding(int shardsBefore) implements StreamReply {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.resharding(this);
        }
    }

    /**
     * Settings have changed.
     *
     * @param before all of them, as they were
     */
    record Configured(SortedMap<String, String> before) implements StreamReply {
        public Configured {
            before = new TreeMap<>(before);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.configured(this);
        }
    }

    /**
     * Unread records that have not expired.
     *
     * @param first the number of the first; without any, the next number of the shard
     * @param ageMillis of the first; 0 without any
     */
    record Lag(long first, long records, long ageMillis) implements StreamReply {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.lag(this);
        }
    }
}
