package io.sluice.node.model.stream;

/** An object that is deleted at a log time: its records have expired, or its upload was never committed. */
public record TierGarbage(long dueMillis, String object) {
    /** Precedes all garbage. */
    public static final TierGarbage START = new TierGarbage(0, "");
}
