package io.sluice.node.model.stream;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A consumer of a stream with enhanced fan-out.
 *
 * @param policy its resource policy, or empty
 */
public record RegisteredConsumer(String name, long createdMillis, String policy, SortedMap<String, String> tags) {
    public RegisteredConsumer {
        tags = new TreeMap<>(tags);
    }

    public RegisteredConsumer withPolicy(String changed) {
        return new RegisteredConsumer(name, createdMillis, changed, tags);
    }

    public RegisteredConsumer withTags(SortedMap<String, String> changed) {
        return new RegisteredConsumer(name, createdMillis, policy, changed);
    }
}
