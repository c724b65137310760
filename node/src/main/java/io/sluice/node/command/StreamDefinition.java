package io.sluice.node.command;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of a stream in the catalog.
 *
 * @param revision rises with each change that the shards must learn
 * @param confirmed whether all shards have learned this revision
 */
public record StreamDefinition(
        String name,
        long createdMillis,
        boolean onDemand,
        int shardCount,
        int retentionHours,
        long revision,
        boolean confirmed,
        SortedMap<String, String> tags) {
    public StreamDefinition {
        tags = new TreeMap<>(tags);
    }

    /** The next revision, which the shards have yet to learn. */
    public StreamDefinition withRetention(int hours) {
        return new StreamDefinition(name, createdMillis, onDemand, shardCount, hours, revision + 1, false, tags);
    }

    public StreamDefinition withTags(SortedMap<String, String> changed) {
        return new StreamDefinition(
                name, createdMillis, onDemand, shardCount, retentionHours, revision, confirmed, changed);
    }

    public StreamDefinition asConfirmed() {
        return new StreamDefinition(name, createdMillis, onDemand, shardCount, retentionHours, revision, true, tags);
    }

    /** An unconfirmed copy whose revision follows this one. */
    public StreamDefinition revisedAfter(long last) {
        return new StreamDefinition(name, createdMillis, onDemand, shardCount, retentionHours, last + 1, false, tags);
    }
}
