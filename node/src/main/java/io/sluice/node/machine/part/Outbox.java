package io.sluice.node.machine.part;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.tablet.OutboxChannelRow;
import io.sluice.node.state.tablet.OutboxRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.ArrayList;
import java.util.List;

/**
 * Messages that must reach other tablets (ADR 0040). Each tablet has one outbox channel with contiguous sequences,
 * settled from the front only. A message in a channel has left its queue, so channels hold no more than queues held.
 */
public final class Outbox {
    /**
     * So many outputs count as one message of a batch. They come at the rate of their consumers, and have no history
     * whose size {@link OutboxMessage#bytes} would leave out.
     */
    private static final int OUTPUTS_PER_MESSAGE = 10;

    private Outbox() {}

    public static void add(Tx tx, TabletId to, OutboxMessage message) {
        OutboxChannelRow channel = channel(tx, to);
        tx.insert(TabletTables.OUTBOX, new Keys.InTablet(to, channel.next()), new OutboxRow(message));
        tx.put(TabletTables.OUTBOX_CHANNELS, key(to), new OutboxChannelRow(channel.first(), channel.next() + 1));
    }

    /** Sequence of the message that was added last. */
    public static long lastSequence(View view, TabletId to) {
        return channel(view, to).next() - 1;
    }

    public static boolean isSettled(View view, TabletId to, long sequence) {
        return sequence < channel(view, to).first();
    }

    /** Number of messages that wait for a tablet. */
    public static long waiting(View view, TabletId to) {
        OutboxChannelRow channel = channel(view, to);
        return channel.next() - channel.first();
    }

    /**
     * Removes the messages at the front of a channel, up to a sequence (exclusive), and returns them. Messages that
     * were removed earlier are not returned again.
     */
    public static List<Settled> settle(Tx tx, TabletId to, long end) {
        OutboxChannelRow channel = channel(tx, to);
        long until = Math.min(end, channel.next());
        List<Settled> settled = new ArrayList<>();
        for (long sequence = channel.first(); sequence < until; sequence++) {
            Keys.InTablet key = new Keys.InTablet(to, sequence);
            long number = sequence;
            settled.add(new Settled(
                    sequence,
                    tx.get(TabletTables.OUTBOX, key)
                            .orElseThrow(() ->
                                    new IllegalStateException("outbox message " + number + " of " + to + " is gone"))
                            .message()));
            tx.delete(TabletTables.OUTBOX, key);
        }
        if (!settled.isEmpty()) {
            tx.put(TabletTables.OUTBOX_CHANNELS, key(to), new OutboxChannelRow(until, channel.next()));
        }
        return settled;
    }

    /** A removed message and its sequence. */
    public record Settled(long sequence, OutboxMessage message) {}

    /** The messages at the front of a channel, within the limits of the query. */
    public static TabletReply.OutboxBatch front(View view, TabletQuery.Outbox query) {
        OutboxChannelRow channel = channel(view, query.to());
        List<OutboxMessage> messages = new ArrayList<>();
        long[] bytes = {0};
        int[] weight = {0};
        view.scan(
                TabletTables.OUTBOX,
                new Keys.InTablet(query.to(), channel.first()),
                new Keys.InTablet(query.to(), channel.next()),
                (key, row) -> {
                    bytes[0] += row.message().bytes();
                    if (!messages.isEmpty() && bytes[0] > query.bytesMax()) {
                        return false;
                    }
                    messages.add(row.message());
                    weight[0] += row.message() instanceof OutboxMessage.OfOutput ? 1 : OUTPUTS_PER_MESSAGE;
                    return weight[0] < (long) query.messagesMax() * OUTPUTS_PER_MESSAGE;
                });
        return new TabletReply.OutboxBatch(channel.first(), messages);
    }

    /** Tablets that messages wait for; there are at most as many channels as tablets. */
    public static List<TabletId> destinations(View view) {
        List<TabletId> waiting = new ArrayList<>();
        view.scan(TabletTables.OUTBOX_CHANNELS, new Keys.OfNumber(0), new Keys.OfNumber(-1L), (key, channel) -> {
            if (channel.first() < channel.next()) {
                waiting.add(new TabletId((int) key.value()));
            }
            return true;
        });
        return waiting;
    }

    private static OutboxChannelRow channel(View view, TabletId to) {
        return view.get(TabletTables.OUTBOX_CHANNELS, key(to)).orElseGet(() -> {
            long first = TabletTables.firstNumber(view);
            return new OutboxChannelRow(first, first);
        });
    }

    private static Keys.OfNumber key(TabletId to) {
        return new Keys.OfNumber(to.value());
    }
}
