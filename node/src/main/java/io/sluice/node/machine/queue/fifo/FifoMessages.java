package io.sluice.node.machine.queue.fifo;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.MessageLifetimes;
import io.sluice.node.machine.queue.ledger.LeaseChange;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Retries;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.ReceiveFailure;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.FifoEntryRow.State;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The messages of one FIFO queue during one command: keeps entries, group indexes, due index and counters consistent.
 * The delay is that of the queue, so delayed messages are all those from one sequence on, and a changed delay applies
 * to them at once.
 */
public final class FifoMessages {
    private static final FifoEntryRow NEVER_RECEIVED = new FifoEntryRow(State.FRESH, 0, 0, 0, 0, 0, 0, 0);

    private final FifoLedger ledger;
    private final FifoGroups groups;
    private final Tx tx;
    private final long nowMillis;

    FifoMessages(FifoLedger ledger, FifoGroups groups, Tx tx, long nowMillis) {
        this.ledger = ledger;
        this.groups = groups;
        this.tx = tx;
        this.nowMillis = nowMillis;
    }

    Optional<FifoEntryRow> get(long sequence) {
        return tx.get(FifoTables.ENTRIES, key(sequence));
    }

    /** Like {@link #get}, for requests by users: a message past its own time to live is gone, removed or not. */
    Optional<FifoEntryRow> find(long sequence) {
        return get(sequence)
                .filter(row -> !row.history().isOver(ledger.base().downtimes().runningMillis(nowMillis)));
    }

    /** Whether the receipt with this lease number still holds its message. */
    boolean holds(FifoEntryRow row, long lease) {
        return row.isLeased(lease, nowMillis);
    }

    /** Appends a message; returns its sequence. */
    public long append(Outgoing message, ApplyContext context) {
        MessageHistory history = MessageLifetimes.ofNew(
                message.ttlMillis(), ledger.base().settings().delayMillis(), context);
        FifoEntryRow received = history.isLimited() ? NEVER_RECEIVED.in(State.FRESH, 0, history) : NEVER_RECEIVED;
        return append(message.groupId(), new MessageRow(nowMillis, message.payload()), received);
    }

    /**
     * Appends a message that may have been received in another queue; returns its sequence. It waits for the queue's
     * delay, and behind delayed messages it waits with them, to keep the order.
     */
    long append(String groupName, MessageRow message, FifoEntryRow received) {
        QueueLedger base = ledger.base();
        long sequence = base.takeSequence();
        base.setCursor(base.nextSequence());
        base.stored().insert(tx, sequence, message);
        FifoGroup group = groups.of(groupName);
        boolean delayed = base.settings().delayMillis() > 0 || base.delayed() > 0;
        State state = delayed ? State.DELAYED : State.FRESH;
        FifoEntryRow row = received.entered(state, group.number, nowMillis);
        tx.insert(FifoTables.ENTRIES, key(sequence), delayed ? row : row.between(last(group), 0));
        begin(sequence, row.history());
        if (!delayed) {
            enter(sequence, group);
            return sequence;
        }
        group.delayed++;
        base.addDelayed(1);
        if (base.delayed() == 1) {
            ledger.firstDelayed = sequence;
            ledger.ripeSentMillis = nowMillis;
        }
        return sequence;
    }

    /** Puts a message back at the position that it had in its group, visible. */
    void restore(long sequence, String groupName, MessageRow message, FifoEntryRow received) {
        FifoGroup group = groups.of(groupName);
        ledger.base().stored().restore(tx, sequence, message);
        FifoEntryRow row = received.entered(State.RETURNED, group.number, message.sentMillis());
        giveBack(sequence, row, group, row.history());
        begin(sequence, row.history());
        ledger.oldestFloor = Math.min(ledger.oldestFloor, sequence);
    }

    private void begin(long sequence, MessageHistory history) {
        if (history.isLimited()) {
            MessageLifetimes.begin(ledger.base(), tx, history, sequence);
        }
    }

    /** The last fresh message of a group; 0 when there is none. */
    private static long last(FifoGroup group) {
        return group.fresh == 0 ? 0 : group.lastFresh;
    }

    private void enter(long sequence, FifoGroup group) {
        if (group.fresh == 0) {
            group.firstFresh = sequence;
        } else {
            FifoEntryRow last = get(group.lastFresh)
                    .orElseThrow(() -> new IllegalStateException("a group has lost its last: " + group.lastFresh));
            tx.put(FifoTables.ENTRIES, key(group.lastFresh), last.between(last.previous(), sequence));
        }
        group.lastFresh = sequence;
        group.fresh++;
        ledger.base().addReturned(1);
    }

    /** Makes messages visible whose delay is over, a bounded number. */
    public void showDelayed() {
        if (ledger.base().delayed() == 0 || ledger.ripeMillis() > nowMillis) {
            return;
        }
        long delayMillis = ledger.base().settings().delayMillis();
        int limit = ledger.base().cleanup().limit();
        List<Keys.InResource> keys = new ArrayList<>();
        List<FifoEntryRow> rows = new ArrayList<>();
        tx.scan(FifoTables.ENTRIES, key(ledger.firstDelayed), key(ledger.base().nextSequence()), (key, row) -> {
            if (row.sentMillis() + delayMillis > nowMillis) {
                return false;
            }
            keys.add(key);
            rows.add(row);
            return keys.size() < limit;
        });
        ledger.base().cleanup().spend(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            FifoGroup group = groups.of(rows.get(i).group());
            tx.put(
                    FifoTables.ENTRIES,
                    keys.get(i),
                    rows.get(i).in(State.FRESH, 0).between(last(group), 0));
            group.delayed--;
            ledger.base().addDelayed(-1);
            enter(keys.get(i).number(), group);
            passDelayed(keys.get(i).number());
        }
    }

    /** Advances to the next delayed message, as the first one is no longer delayed. */
    private void passDelayed(long sequence) {
        ledger.firstDelayed = sequence + 1;
        ledger.ripeSentMillis = Long.MAX_VALUE;
        if (ledger.base().delayed() > 0) {
            // It is mostly the next sequence, but messages may have been removed before their delay was over.
            get(ledger.firstDelayed)
                    .ifPresentOrElse(next -> ledger.ripeSentMillis = next.sentMillis(), this::findDelayed);
        }
    }

    private void findDelayed() {
        tx.scan(FifoTables.ENTRIES, key(ledger.firstDelayed), key(ledger.base().nextSequence()), (key, row) -> {
            ledger.firstDelayed = key.number();
            ledger.ripeSentMillis = row.sentMillis();
            return false;
        });
    }

    /** Leases a visible message; returns its new row. */
    FifoEntryRow lease(long sequence, FifoEntryRow row, long dueMillis, String consumer) {
        FifoGroup group = groups.of(row.group());
        leave(sequence, row, group);
        ledger.base().addReturned(-1);
        FifoEntryRow leased = row.received(nowMillis, dueMillis, consumer);
        if (leased.leases() == 1) {
            // Inserts, because these keys were never used: deleted before they reach the disk, they leave no
            // tombstones.
            tx.insert(FifoTables.LINES, line(group, State.LEASED, sequence), EmptyRow.MARK);
            tx.insert(QueueTables.DUE, due(dueMillis, sequence), EmptyRow.MARK);
            hide(sequence, leased, group);
        } else {
            hideAgain(sequence, leased);
        }
        return leased;
    }

    /**
     * Changes the end of a message's lease, or returns the message when the end is now. Returning it, or giving a
     * reason for hiding it longer, counts as a failure.
     */
    void extend(long sequence, FifoEntryRow row, LeaseChange lease) {
        long dueMillis = lease.dueMillis();
        String reason = lease.reason();
        FifoGroup group = groups.of(row.group());
        unlease(sequence, row, group);
        boolean returns = dueMillis <= nowMillis;
        MessageHistory history = returns || !reason.isEmpty()
                ? lease.history().failed(row.failedAt(nowMillis, reason.isEmpty() ? ReceiveFailure.RELEASED : reason))
                : lease.history();
        if (returns) {
            retry(
                    sequence,
                    row,
                    history,
                    nowMillis + Retries.waitMillis(sequence, row.receives(), history, ledger.base(), tx));
        } else {
            hideAgain(sequence, row.in(State.LEASED, dueMillis, history));
        }
    }

    private void retry(long sequence, FifoEntryRow row, MessageHistory history, long dueMillis) {
        if (dueMillis <= nowMillis) {
            giveBack(sequence, row, groups.of(row.group()), history);
        } else {
            hideAgain(sequence, row.in(State.WAITING, dueMillis, history));
            ledger.base().addWaiting(1);
        }
    }

    private void hideAgain(long sequence, FifoEntryRow row) {
        FifoGroup group = groups.of(row.group());
        tx.put(FifoTables.LINES, line(group, State.LEASED, sequence), EmptyRow.MARK);
        tx.put(QueueTables.DUE, due(row.dueMillis(), sequence), EmptyRow.MARK);
        hide(sequence, row, group);
    }

    /** Returns a leased message without counting its receive. */
    void returnUnseen(long sequence) {
        FifoEntryRow row = get(sequence).orElseThrow();
        FifoGroup group = groups.of(row.group());
        unlease(sequence, row, group);
        giveBack(sequence, row, group, row.history().returnedUnseen());
    }

    /** Returns messages whose lease has expired, a bounded number; the next command continues. */
    void settle() {
        QueueLedger base = ledger.base();
        if (base.dueFloorMillis() > nowMillis) {
            return;
        }
        int limit = base.cleanup().limit();
        List<Keys.Due> due = new ArrayList<>();
        long[] floor = {Long.MAX_VALUE};
        tx.scan(QueueTables.DUE, due(base.dueFloorMillis(), 0), due(Long.MAX_VALUE, -1L), (key, empty) -> {
            if (key.dueMillis() > nowMillis || due.size() == limit) {
                floor[0] = key.dueMillis();
                return false;
            }
            due.add(key);
            return true;
        });
        // Before the loop, because a retry may be due earlier.
        base.setDueFloorMillis(floor[0]);
        for (Keys.Due key : due) {
            FifoEntryRow row =
                    get(key.number()).orElseThrow(() -> new IllegalStateException("a due message is gone: " + key));
            FifoGroup group = groups.of(row.group());
            unlease(key.number(), row, group);
            MessageHistory history = row.history().failed(row.failedAt(nowMillis, ReceiveFailure.TIMED_OUT));
            long waitMillis = Retries.followsTimeout(row.history(), row.receives())
                    ? Retries.waitMillis(key.number(), row.receives(), history, base, tx)
                    : 0;
            retry(key.number(), row, history, row.dueMillis() + waitMillis);
        }
        base.cleanup().spend(due.size());
    }

    /** Removes a message and all its rows. */
    void remove(long sequence, FifoEntryRow row) {
        FifoGroup group = groups.of(row.group());
        tx.delete(FifoTables.ENTRIES, key(sequence));
        ledger.base().stored().delete(tx, sequence);
        if (row.history().isLimited()) {
            MessageLifetimes.end(ledger.base(), tx, row.history(), sequence);
        }
        switch (row.state()) {
            case DELAYED -> {
                group.delayed--;
                ledger.base().addDelayed(-1);
                if (sequence == ledger.firstDelayed) {
                    passDelayed(sequence);
                }
            }
            case LEASED, WAITING -> unlease(sequence, row, group);
            case RETURNED, FRESH -> {
                leave(sequence, row, group);
                ledger.base().addReturned(-1);
            }
        }
        if (ledger.messages() == 0) {
            ledger.oldestFloor = ledger.base().nextSequence();
        } else if (sequence == ledger.oldestFloor) {
            ledger.oldestFloor = sequence + 1;
        }
    }

    /** Removes the first messages in a range, and returns their sequences. */
    List<Long> drop(long from, long to, int countMax) {
        List<Keys.InResource> keys = new ArrayList<>();
        List<FifoEntryRow> rows = new ArrayList<>();
        tx.scan(FifoTables.ENTRIES, key(from), key(to), (key, row) -> {
            keys.add(key);
            rows.add(row);
            return keys.size() < countMax;
        });
        for (int i = 0; i < keys.size(); i++) {
            remove(keys.get(i).number(), rows.get(i));
            Traces.expired(keys.get(i).number(), nowMillis, ledger.base(), tx);
        }
        return keys.stream().map(Keys.InResource::number).toList();
    }

    private void hide(long sequence, FifoEntryRow leased, FifoGroup group) {
        tx.put(FifoTables.ENTRIES, key(sequence), leased);
        group.leased.add(sequence);
        ledger.base().addLeased(1);
        ledger.base().dueAt(leased.dueMillis());
    }

    private void unlease(long sequence, FifoEntryRow row, FifoGroup group) {
        leave(sequence, row, group);
        tx.delete(QueueTables.DUE, due(row.dueMillis(), sequence));
        ledger.base().addLeased(-1);
        ledger.base().addWaiting(row.state() == State.WAITING ? -1 : 0);
    }

    private void giveBack(long sequence, FifoEntryRow row, FifoGroup group, MessageHistory history) {
        tx.put(FifoTables.ENTRIES, key(sequence), row.in(State.RETURNED, 0, history));
        tx.put(FifoTables.LINES, line(group, State.RETURNED, sequence), EmptyRow.MARK);
        group.returned.add(sequence);
        ledger.base().addReturned(1);
    }

    private void leave(long sequence, FifoEntryRow row, FifoGroup group) {
        if (row.state() != State.FRESH) {
            tx.delete(FifoTables.LINES, line(group, row.state(), sequence));
            group.line(row.state()).remove(sequence, row.next());
            return;
        }
        group.fresh--;
        if (sequence != group.firstFresh) {
            unlink(row, group);
            return;
        }
        group.firstFresh = group.fresh == 0 ? 0 : row.next();
        if (group.fresh == 0) {
            group.lastFresh = 0;
        }
    }

    /** Unlinks a message from among the fresh ones of its group: those beside it become neighbours. */
    private void unlink(FifoEntryRow row, FifoGroup group) {
        FifoEntryRow previous = neighbour(row.previous());
        tx.put(FifoTables.ENTRIES, key(row.previous()), previous.between(previous.previous(), row.next()));
        if (row.next() == 0) {
            group.lastFresh = row.previous();
        } else {
            FifoEntryRow next = neighbour(row.next());
            tx.put(FifoTables.ENTRIES, key(row.next()), next.between(row.previous(), next.next()));
        }
    }

    private FifoEntryRow neighbour(long sequence) {
        return get(sequence)
                .filter(row -> row.state() == State.FRESH)
                .orElseThrow(() -> new IllegalStateException("a fresh message has lost its neighbour: " + sequence));
    }

    private Keys.InResource key(long sequence) {
        return new Keys.InResource(ledger.queue(), sequence);
    }

    private Keys.InLine line(FifoGroup group, State state, long sequence) {
        return new Keys.InLine(ledger.queue(), FifoTables.line(group.number, state), sequence);
    }

    private Keys.Due due(long dueMillis, long sequence) {
        return new Keys.Due(ledger.queue(), dueMillis, sequence);
    }
}
