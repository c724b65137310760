package io.sluice.node.machine.queue.browse;

import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds where a scan of the newest messages of a queue starts. Within a sequence space, sequences tell which message is
 * newer; between the three spaces of a standard queue, arrival times do. So the last messages of each space are read,
 * as many as requested, and the newest of all are counted off. Above {@link Limits#BROWSED_MAX}, which no page can
 * show, each space is counted separately.
 */
final class NewestMessages {
    private final QueueLedger ledger;
    private final View view;
    private final long most;

    private NewestMessages(QueueLedger ledger, View view, long most) {
        this.ledger = ledger;
        this.view = view;
        this.most = most;
    }

    /** The position after which at most {@code most} messages are left, the newest. */
    static BrowseCursor begin(QueueLedger ledger, View view, long most) {
        NewestMessages newest = new NewestMessages(ledger, view, most);
        boolean oneSpace = ledger.arrivalsNext() == 1 && ledger.nextDelayed() == 1;
        return oneSpace || most > Limits.BROWSED_MAX ? newest.apart() : newest.merged();
    }

    private BrowseCursor apart() {
        return new BrowseCursor(
                first(ledger.nextSequence()), first(ledger.arrivalsNext()), first(ledger.nextDelayed()));
    }

    private long first(long end) {
        return Math.max(1, end - most);
    }

    private BrowseCursor merged() {
        // Everything before the first retention span has expired; starting there avoids its tombstones.
        Tail prompt =
                tail(0, Math.max(first(ledger.nextSequence()), ledger.prompt().first()), ledger.nextSequence());
        Tail arrived = tail(QueueTables.ARRIVED_SPACE, first(ledger.arrivalsNext()), ledger.arrivalsNext());
        Tail late = tail(QueueTables.DELAYED_SPACE, first(ledger.nextDelayed()), ledger.nextDelayed());
        for (long taken = 0; taken < most; taken++) {
            Tail newest = prompt.newer(arrived).newer(late);
            if (newest.left == 0) {
                break;
            }
            newest.left--;
        }
        return new BrowseCursor(prompt.begin(), arrived.begin(), late.begin());
    }

    private Tail tail(long space, long from, long end) {
        Tail tail = new Tail(end);
        view.scan(QueueTables.MESSAGES, key(space | from), key(space | end), (key, row) -> {
            tail.add(key.number() ^ space, cameMillis(row));
            return true;
        });
        return tail;
    }

    /** A dead letter arrived when it became one; for other messages from other queues, only the send time is known. */
    private static long cameMillis(MessageRow row) {
        return row.origin()
                .flatMap(MessageOrigin::deadLetter)
                .map(DeadLetterInfo::millis)
                .orElse(row.sentMillis());
    }

    private Keys.InResource key(long sequence) {
        return new Keys.InResource(ledger.queue(), sequence);
    }

    /**
     * The last messages of one sequence space; the newest of them are counted off, and {@code left} tells how many
     * remain.
     */
    private static final class Tail {
        private final List<Long> places = new ArrayList<>();
        private final List<Long> cameMillis = new ArrayList<>();
        private final long end;
        private int left;

        Tail(long end) {
            this.end = end;
        }

        /** Adds a message, which arrived no earlier than the one before it. */
        void add(long place, long millis) {
            cameMillis.add(left == 0 ? millis : Math.max(millis, cameMillis.get(left - 1)));
            places.add(place);
            left++;
        }

        /** The one of two whose last message arrived later. */
        Tail newer(Tail other) {
            boolean isOther = other.left > 0 && (left == 0 || other.lastMillis() > lastMillis());
            return isOther ? other : this;
        }

        private long lastMillis() {
            return cameMillis.get(left - 1);
        }

        /** The first position that was counted off. */
        long begin() {
            return left == places.size() ? end : places.get(left);
        }
    }
}
