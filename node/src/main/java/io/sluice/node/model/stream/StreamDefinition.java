package io.sluice.node.model.stream;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of a stream in the catalog.
 *
 * @param version rises with every change
 * @param shardCount open shards
 * @param settings by the names of stream settings
 */
public record StreamDefinition(
        String name,
        long createdMillis,
        long version,
        int shardCount,
        int retentionHours,
        StreamRevision revision,
        SortedMap<String, String> settings,
        SortedMap<String, String> tags) {
    public StreamDefinition {
        settings = new TreeMap<>(settings);
        tags = new TreeMap<>(tags);
    }

    /** Empty if it is not set. */
    public String get(StreamSetting setting) {
        return settings.getOrDefault(setting.name(), "");
    }

    public boolean has(StreamSetting setting) {
        return settings.containsKey(setting.name());
    }

    /** 0 if it is not set. */
    public long number(StreamSetting setting) {
        return has(setting) ? Long.parseLong(get(setting)) : 0;
    }

    public long retentionMillis() {
        return retentionHours * 3_600_000L;
    }

    public StreamDefinition withVersion(long changed) {
        return new StreamDefinition(name, createdMillis, changed, shardCount, retentionHours, revision, settings, tags);
    }

    public StreamDefinition withShardCount(int changed) {
        return new StreamDefinition(name, createdMillis, version, changed, retentionHours, revision, settings, tags);
    }

    public StreamDefinition withRetentionHours(int changed) {
        return new StreamDefinition(name, createdMillis, version, shardCount, changed, revision, settings, tags);
    }

    public StreamDefinition withRevision(StreamRevision changed) {
        return new StreamDefinition(name, createdMillis, version, shardCount, retentionHours, changed, settings, tags);
    }

    public StreamDefinition withSettings(SortedMap<String, String> changed) {
        return new StreamDefinition(name, createdMillis, version, shardCount, retentionHours, revision, changed, tags);
    }

    public StreamDefinition withTags(SortedMap<String, String> changed) {
        return new StreamDefinition(
                name, createdMillis, version, shardCount, retentionHours, revision, settings, changed);
    }
}
