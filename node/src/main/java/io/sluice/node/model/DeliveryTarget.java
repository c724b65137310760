package io.sluice.node.model;

import java.util.List;

/**
 * A resource and the items that it gets.
 *
 * @param resource the receiver
 * @param cursor which of the receiver's cursors over the journal moves
 * @param suffix appended to each payload for this receiver
 * @param grouped whether the items keep their message groups
 * @param items ascending indexes into the items of the batch
 * @param limited whether a queue that has reached a limit refuses the items
 */
public record DeliveryTarget(
        ResourceId resource, long cursor, Bytes suffix, boolean grouped, List<Integer> items, boolean limited) {
    private static final long LAYOUT_STEP = 1L << 40;

    public DeliveryTarget {
        items = List.copyOf(items);
    }

    public DeliveryTarget(ResourceId resource, long cursor, Bytes suffix, boolean grouped, List<Integer> items) {
        this(resource, cursor, suffix, grouped, items, false);
    }

    /** Replays have negative cursors of their own, one for the subscriber and one for its dead letters. */
    public static long replayCursor(long replay, boolean deadLetters) {
        return -2 * replay - (deadLetters ? 1 : 0);
    }

    /** The id of the replay that this is part of; 0 for live messages. */
    public long replay() {
        return Math.max(0, -cursor % LAYOUT_STEP / 2);
    }

    /** A stream has a cursor for each layout, because a reshard sends messages to other tablets. */
    public static long inLayout(long cursor, int layout) {
        return cursor + (cursor < 0 ? -layout : layout) * LAYOUT_STEP;
    }
}
