package io.sluice.node.state.queue;

/** How many messages or schedules of a queue have a size, and the sum of those sizes. */
public record StoredSize(long messages, long bytes) {
    public static final StoredSize NONE = new StoredSize(0, 0);
}
