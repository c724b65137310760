package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply.Received;
import io.sluice.node.command.QueueReply.ReceivedOne;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.Rank;
import io.sluice.node.state.tablet.TabletTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds the payloads to leased messages. The rules lease by count, so that followers need not read payloads; therefore
 * the bytes of a reply are limited here.
 */
final class LeasedPayloads {
    /** With {@link #INLINE_BYTES_PER_MESSAGE}, what the reply to a receive carries unasked. */
    private static final int INLINE_BYTES = 32 << 10;

    private static final int INLINE_BYTES_PER_MESSAGE = 2 << 10;

    private LeasedPayloads() {}

    /**
     * For the reply to a receive. Many receives share a log entry, so large payloads are omitted: the caller's node
     * reads them once it has reserved memory.
     */
    static Received fill(View view, QueueCommand.Receive receive, Received leased) {
        long bytesMax = INLINE_BYTES + (long) INLINE_BYTES_PER_MESSAGE * receive.messagesMax();
        return read(view, receive.queue(), leased, bytesMax);
    }

    /** For {@link QueueQuery.ReadLeased}. */
    static Received read(View view, ResourceId queue, Received leased) {
        return read(view, queue, leased, Long.MAX_VALUE);
    }

    /** Leaves out messages that were deleted since they were leased. */
    private static Received read(View view, ResourceId queue, Received leased, long bytesMax) {
        List<ReceivedOne> all = leased.messages();
        List<ReceivedOne> filled = new ArrayList<>(all.size());
        boolean lifetimes = !all.isEmpty() && hasLifetimes(view, queue);
        int next = 0;
        for (long bytes = 0; next < all.size() && bytes < Limits.RECEIVED_BYTES_MAX; next++) {
            ReceivedOne one = all.get(next);
            Optional<MessageRow> found = row(view, queue, one);
            if (found.isPresent()) {
                MessageRow row = found.get();
                bytes += row.payload().size();
                if (bytes > bytesMax) {
                    break;
                }
                filled.add(filled(view, new Keys.InResource(queue, one.sequence()), one, row, lifetimes));
            }
        }
        List<ReceivedOne> omitted = all.subList(next, all.size());
        return new Received(filled, leased.reason(), omitted, nextReadBytes(view, queue, omitted));
    }

    private static boolean hasLifetimes(View view, ResourceId queue) {
        return view.get(QueueTables.STATES, new Keys.OfResource(queue))
                .filter(state -> state.lifetimes().count() > 0)
                .isPresent();
    }

    /** Reads the state only of a message that may have a lifetime or a priority. */
    private static ReceivedOne filled(
            View view, Keys.InResource key, ReceivedOne one, MessageRow row, boolean lifetimes) {
        boolean held = (one.sequence() & (QueueTables.DELAYED_SPACE | QueueTables.ARRIVED_SPACE)) != 0;
        Optional<MessageStateRow> state = held ? view.get(QueueTables.MESSAGE_STATES, key) : Optional.empty();
        MessageHistory history = state.map(MessageStateRow::history)
                .or(() -> lifetimes ? view.get(FifoTables.ENTRIES, key).map(FifoEntryRow::history) : Optional.empty())
                .orElse(MessageHistory.PLAIN);
        return new ReceivedOne(
                one.sequence(),
                one.lease(),
                one.firstReceivedMillis(),
                row.sentMillis(),
                row.payload(),
                row.origin(),
                row.movedAs(),
                one.unseen(),
                history.isLimited() ? TabletTables.downtimes(view).logMillis(history.endMillis()) : 0,
                state.map(MessageStateRow::rank).orElse(Rank.PLAIN).priority());
    }

    private static long nextReadBytes(View view, ResourceId queue, List<ReceivedOne> omitted) {
        long bytes = 0;
        for (int i = 0; i < omitted.size() && bytes < Limits.RECEIVED_BYTES_MAX; i++) {
            bytes += row(view, queue, omitted.get(i))
                    .map(row -> row.payload().size())
                    .orElse(0);
        }
        return bytes;
    }

    private static Optional<MessageRow> row(View view, ResourceId queue, ReceivedOne one) {
        return view.get(QueueTables.MESSAGES, new Keys.InResource(queue, one.sequence()));
    }
}
