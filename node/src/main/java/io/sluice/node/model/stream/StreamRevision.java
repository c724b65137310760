package io.sluice.node.model.stream;

import io.sluice.node.model.TabletId;
import java.util.List;

/**
 * How far the tablets have followed the definition of a stream.
 *
 * @param number rises with each change that the shards must learn
 * @param confirmed whether all shards have learned it
 * @param layout the layout that takes records
 * @param nextLayout the layout that takes records once it is confirmed
 * @param tablets all that ever had a shard
 */
public record StreamRevision(long number, boolean confirmed, int layout, int nextLayout, List<TabletId> tablets) {
    public StreamRevision {
        tablets = List.copyOf(tablets);
    }

    /** An unconfirmed revision after a given number. */
    public StreamRevision after(long last) {
        return new StreamRevision(last + 1, false, layout, nextLayout, tablets);
    }

    public StreamRevision asConfirmed() {
        return new StreamRevision(number, true, nextLayout, nextLayout, tablets);
    }
}
