package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.queue.DeliverySettings;
import io.sluice.node.state.sendkey.KeysCount;

/**
 * Counters and cursors of a queue. Messages with sequences below {@code cursor} were received at least once or are
 * gone. Those from {@code cursor} to {@code nextSequence} were never received and all exist.
 *
 * @param returned number of other visible messages, except those counted in {@code tenants}
 * @param leased number of leased messages, including expired leases that are not yet processed
 * @param delayed number of delayed messages, including expired delays that are not yet processed
 * @param dueFloorMillis lower bound of the times in {@link QueueTables#DUE}; {@link Long#MAX_VALUE} if there are none
 * @param receives number of receives; its parity alternates single receives between returned and never-received
 *     messages
 * @param prompt spans of the sequences that count from 1
 * @param late spans of the sequences in {@link QueueTables#DELAYED_SPACE}
 * @param nextReturn next return number; returned messages are received in this order
 * @param returnFloor lower bound of the numbers of returned messages
 * @param arrivals messages that came from other queues
 * @param delivery delivery settings
 * @param keys remembered idempotency keys
 * @param lifetimes messages with their own TTL
 * @param tenants messages indexed by tenant or priority, and messages blocked by limits
 * @param size the messages in {@link QueueTables#SIZES}
 * @param waiting how many of the leased messages wait for a retry, which only those of a FIFO queue do
 */
public record QueueStateRow(
        long nextSequence,
        long nextDelayed,
        long cursor,
        long returned,
        long leased,
        long delayed,
        long purgedMillis,
        long dueFloorMillis,
        long receives,
        Spans prompt,
        Spans late,
        long nextReturn,
        long returnFloor,
        @Proto(absent = "NONE") ArrivalsCount arrivals,
        @Proto(absent = "FREE") DeliverySettings delivery,
        @Proto(absent = "NONE") KeysCount keys,
        @Proto(absent = "NONE") LifetimesCount lifetimes,
        @Proto(absent = "NONE") TenantsCount tenants,
        @Proto(absent = "NONE") StoredSize size,
        long waiting) {
    public static final QueueStateRow EMPTY = new QueueStateRow(
            1,
            1,
            1,
            0,
            0,
            0,
            0,
            Long.MAX_VALUE,
            0,
            Spans.NONE,
            Spans.NONE,
            1,
            1,
            ArrivalsCount.NONE,
            DeliverySettings.FREE,
            KeysCount.NONE,
            LifetimesCount.NONE,
            TenantsCount.NONE,
            StoredSize.NONE,
            0);

    /** Messages in any state. */
    public long messages() {
        return nextSequence - cursor + returned + tenants.visible() + leased + delayed;
    }

    /**
     * Bounds of the rows in {@link QueueTables#SPANS} for one sequence space.
     *
     * @param first first sequence of the first span; 0 if there are no spans
     * @param firstMillis log time at which the first span begins
     * @param lastMillis log time at which the last span begins
     */
    public record Spans(long first, long firstMillis, long lastMillis) {
        public static final Spans NONE = new Spans(0, 0, 0);
    }
}
