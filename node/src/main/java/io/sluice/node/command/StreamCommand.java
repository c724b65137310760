package io.sluice.node.command;

import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Commands of streams. Open and Put go to the tablets of shards, all others to the catalog. */
public sealed interface StreamCommand extends Command {
    ResourceId stream();

    <T, R> R accept(Rules<T, R> rules, T context);

    @Override
    default <R> R match(Cases<R> cases) {
        return cases.stream(this);
    }

    @Override
    default int formatMin() {
        return Format.THIRD;
    }

    /** Visitor with one method per command. */
    interface Rules<T, R> {
        R define(Define command, T context);

        R changeRetention(ChangeRetention command, T context);

        R changeTags(ChangeTags command, T context);

        R confirm(Confirm command, T context);

        R open(Open command, T context);

        R put(Put command, T context);
    }

    /** Gives a reserved stream its settings, and places its shards. */
    record Define(ResourceId stream, int shardCount, boolean onDemand, SortedMap<String, String> tags)
            implements StreamCommand {
        public Define {
            tags = new TreeMap<>(tags);
        }

        @Override
        public boolean addsData() {
            return true;
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.define(this, context);
        }
    }

    /**
     * Begins a new revision with another retention period.
     *
     * @param increase whether the period may only grow, or only shrink
     */
    record ChangeRetention(ResourceId stream, int retentionHours, boolean increase) implements StreamCommand {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.changeRetention(this, context);
        }
    }

    /** Adds and removes tags. */
    record ChangeTags(ResourceId stream, SortedMap<String, String> added, List<String> removed)
            implements StreamCommand {
        public ChangeTags {
            added = new TreeMap<>(added);
            removed = List.copyOf(removed);
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.changeTags(this, context);
        }
    }

    /** Records that all shards have learned a revision. Idempotent. */
    record Confirm(ResourceId stream, long revision) implements StreamCommand {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.confirm(this, context);
        }
    }

    /**
     * Creates the shards of a tablet or brings them to a revision. Idempotent.
     *
     * @param shards their indexes
     */
    record Open(ResourceId stream, String name, long revision, long retentionMillis, List<Integer> shards)
            implements StreamCommand {
        public Open {
            shards = List.copyOf(shards);
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.open(this, context);
        }
    }

    /** Appends records to shards of one tablet. */
    record Put(ResourceId stream, List<ShardBatch> batches) implements StreamCommand {
        public Put {
            batches = List.copyOf(batches);
        }

        @Override
        public boolean addsData() {
            return true;
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.put(this, context);
        }
    }
}
