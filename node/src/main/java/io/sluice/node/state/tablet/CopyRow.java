package io.sluice.node.state.tablet;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.TabletId;
import java.util.List;

/**
 * Progress of a relocation on its source.
 *
 * @param sent for each channel, the last message that may come from the queue and may not be settled
 * @param awaited what must be settled before the next step
 * @param reopenings how often the queue has closed in vain
 */
public record CopyRow(
        TabletId target, Scan scan, Backlog backlog, List<Mark> sent, List<Mark> awaited, int reopenings) {
    public CopyRow {
        sent = List.copyOf(sent);
        awaited = List.copyOf(awaited);
    }

    /**
     * The target has all rows before this position, or will have them when the outbox is empty.
     *
     * @param table position in the list of scanned tables
     * @param key empty at the beginning of the table
     * @param sinceIndex the entry in which the scan reached this table
     */
    public record Scan(int table, Bytes key, long sinceIndex, long copiedBytes) {
        public static final Scan FIRST = new Scan(0, Bytes.EMPTY, 0, 0);
    }

    /**
     * How far the target is behind.
     *
     * @param waitingBytes of the parts in the outbox
     * @param debtBytes what calls have written, less half of what the target has taken since
     * @param settledMillis log time at which a part was last settled
     */
    public record Backlog(long waitingBytes, long debtBytes, long settledMillis) {
        public static final Backlog NONE = new Backlog(0, 0, 0);

        /** Calls may write half as fast as the target takes parts, so the copy gains on them. */
        public Backlog settled(long partBytes, long nowMillis) {
            return new Backlog(waitingBytes - partBytes, Math.max(0, debtBytes - partBytes / 2), nowMillis);
        }
    }

    /** A message in the outbox. */
    public record Mark(TabletId to, long sequence) {}

    public CopyRow with(Backlog changed) {
        return new CopyRow(target, scan, changed, sent, awaited, reopenings);
    }
}
