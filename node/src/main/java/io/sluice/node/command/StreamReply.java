package io.sluice.node.command;

import java.util.List;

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
     * The records are stored.
     *
     * @param numbers the number of the first record of each batch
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
     */
    record Batches(List<JournalBatch> batches, long next, long nowMillis) implements StreamReply {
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
}
