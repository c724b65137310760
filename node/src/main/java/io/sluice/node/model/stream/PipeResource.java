package io.sluice.node.model.stream;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A resource of AWS's that a pipe implements: a delivery stream, a channel, or a queue on a stream.
 *
 * @param source the stream that the pipe reads
 * @param group the pipe's consumer group
 * @param versions the settings that open plans need, and last the current ones
 */
public record PipeResource(
        ResourceId source,
        String group,
        long createdMillis,
        long sourceCreatedMillis,
        List<Version> versions,
        SortedMap<String, String> tags,
        String policy) {
    /** Settings, which the rules never read, and the time at which they were stored. */
    public record Version(long version, long millis, Bytes settings) {}

    public PipeResource {
        versions = List.copyOf(versions);
        tags = new TreeMap<>(tags);
    }

    public Version current() {
        return versions.get(versions.size() - 1);
    }

    /** For listings. */
    public PipeResource summary() {
        return withVersions(List.of()).withTags(new TreeMap<>()).withPolicy("");
    }

    public PipeResource withVersions(List<Version> changed) {
        return new PipeResource(source, group, createdMillis, sourceCreatedMillis, changed, tags, policy);
    }

    public PipeResource withTags(SortedMap<String, String> changed) {
        return new PipeResource(source, group, createdMillis, sourceCreatedMillis, versions, changed, policy);
    }

    public PipeResource withPolicy(String changed) {
        return new PipeResource(source, group, createdMillis, sourceCreatedMillis, versions, tags, changed);
    }
}
