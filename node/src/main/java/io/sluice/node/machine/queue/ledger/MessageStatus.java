package io.sluice.node.machine.queue.ledger;

import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.MessageStateRow;

/**
 * State of a message at a log time, whether or not a command has processed what is due.
 *
 * @param firstMillis time of its first receive; 0 when there was none
 * @param lastMillis time of its last receive; 0 when there was none
 * @param dueMillis when it becomes visible; 0 when it is
 * @param history its expiry, its holder and its failures
 * @param priority {@link Limits#PRIORITY_DEFAULT} unless its sender gave another
 */
public record MessageStatus(
        BrowsedState state,
        long receives,
        long firstMillis,
        long lastMillis,
        long dueMillis,
        MessageHistory history,
        int priority) {
    /** Status of a message of a standard queue that was never held. */
    public static final MessageStatus FRESH =
            new MessageStatus(BrowsedState.VISIBLE, 0, 0, 0, 0, MessageHistory.PLAIN, Limits.PRIORITY_DEFAULT);

    public static MessageStatus of(MessageStateRow row, long nowMillis) {
        return switch (row.state()) {
            case DELAYED -> hidden(BrowsedState.DELAYED, row.dueMillis(), nowMillis, row);
            case LEASED -> hidden(BrowsedState.IN_FLIGHT, row.dueMillis(), nowMillis, row);
            case RETURNED -> hidden(BrowsedState.VISIBLE, 0, nowMillis, row);
        };
    }

    private static MessageStatus hidden(BrowsedState state, long dueMillis, long nowMillis, MessageStateRow row) {
        boolean over = dueMillis <= nowMillis;
        return new MessageStatus(
                over ? BrowsedState.VISIBLE : state,
                row.receives(),
                row.firstReceivedMillis(),
                row.lastReceivedMillis(),
                over ? 0 : dueMillis,
                row.history(),
                row.rank().priority());
    }

    public static MessageStatus of(FifoEntryRow row, long delayMillis, long nowMillis) {
        return switch (row.state()) {
            case DELAYED -> hidden(BrowsedState.DELAYED, row.sentMillis() + delayMillis, nowMillis, row);
            case LEASED, WAITING -> hidden(BrowsedState.IN_FLIGHT, row.dueMillis(), nowMillis, row);
            case RETURNED, FRESH -> hidden(BrowsedState.VISIBLE, 0, nowMillis, row);
        };
    }

    private static MessageStatus hidden(BrowsedState state, long dueMillis, long nowMillis, FifoEntryRow row) {
        boolean over = dueMillis <= nowMillis;
        return new MessageStatus(
                over ? BrowsedState.VISIBLE : state,
                row.receives(),
                row.firstReceivedMillis(),
                row.lastReceivedMillis(),
                over ? 0 : dueMillis,
                row.history(),
                Limits.PRIORITY_DEFAULT);
    }
}
