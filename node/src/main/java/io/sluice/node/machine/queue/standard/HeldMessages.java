package io.sluice.node.machine.queue.standard;

import io.sluice.node.machine.queue.departure.MessageLifetimes;
import io.sluice.node.machine.queue.ledger.LeaseChange;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Retention;
import io.sluice.node.machine.queue.ledger.Retries;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.ReceiveFailure;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.MessageStateRow.State;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.Rank;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The delayed, leased and returned messages of one standard queue during one command: keeps rows, due index, returned
 * index and counters consistent.
 */
public final class HeldMessages implements Retention.Dropper {
    private final QueueLedger ledger;
    private final Tx tx;
    private final long nowMillis;
    private final VisibleMessages visible;

    public HeldMessages(QueueLedger ledger, Tx tx, long nowMillis) {
        this.ledger = ledger;
        this.tx = tx;
        this.nowMillis = nowMillis;
        this.visible = new VisibleMessages(ledger, tx);
    }

    /** The delivery orders of those that are visible. */
    VisibleMessages visible() {
        return visible;
    }

    Optional<MessageStateRow> get(long sequence) {
        return tx.get(QueueTables.MESSAGE_STATES, key(sequence));
    }

    /** Like {@link #get}, for requests by users: a message past its own time to live is gone, removed or not. */
    public Optional<MessageStateRow> find(long sequence) {
        return get(sequence)
                .filter(row -> !row.history().isOver(ledger.downtimes().runningMillis(nowMillis)));
    }

    /** Whether a receipt holds its message now: the lease has not expired, and there is no newer one. */
    public boolean leases(Receipt receipt) {
        return find(receipt.sequence())
                .filter(row -> row.isLeased(receipt.lease(), nowMillis))
                .isPresent();
    }

    /** Adds a new message that is delayed. */
    void delay(long sequence, long dueMillis, MessageHistory history, Rank rank) {
        tx.insert(
                QueueTables.MESSAGE_STATES,
                key(sequence),
                new MessageStateRow(State.DELAYED, 0, 0, 0, dueMillis, 0, history, rank));
        begin(sequence, history);
        tx.insert(QueueTables.DUE, due(dueMillis, sequence), EmptyRow.MARK);
        countDelayed(dueMillis, rank);
    }

    /** Adds a new message that is visible, behind all that became visible before. The row has its earlier receives. */
    void show(long sequence, MessageStateRow row) {
        tx.insert(QueueTables.MESSAGE_STATES, key(sequence), visible.show(sequence, row));
        begin(sequence, row.history());
    }

    private void begin(long sequence, MessageHistory history) {
        if (history.isLimited()) {
            MessageLifetimes.begin(ledger, tx, history, sequence);
        }
    }

    /** Leases a message that was never held, and so has no row yet. */
    MessageStateRow leaseFresh(long sequence, long dueMillis, String consumer) {
        MessageStateRow row = new MessageStateRow(
                State.LEASED, 1, nowMillis, nowMillis, dueMillis, 0, MessageHistory.PLAIN.heldBy(consumer));
        tx.insert(QueueTables.MESSAGE_STATES, key(sequence), row);
        tx.insert(QueueTables.DUE, due(dueMillis, sequence), EmptyRow.MARK);
        ledger.addLeased(1);
        ledger.dueAt(dueMillis);
        return row;
    }

    /** Leases a returned message again. */
    MessageStateRow leaseReturned(long sequence, MessageStateRow row, long dueMillis, String consumer) {
        visible.hide(row);
        long first = row.leases() == 0 ? nowMillis : row.firstReceivedMillis();
        MessageStateRow leased = new MessageStateRow(
                State.LEASED,
                row.leases() + 1,
                first,
                nowMillis,
                dueMillis,
                0,
                row.history().heldBy(consumer),
                row.rank(),
                row.arrivalMillis());
        hide(sequence, leased);
        return leased;
    }

    /**
     * Changes the end of a message's lease, or returns the message when the end is now. Returning it, or giving a
     * reason for hiding it longer, counts as a failure.
     */
    public void extend(long sequence, MessageStateRow row, LeaseChange lease) {
        long dueMillis = lease.dueMillis();
        String reason = lease.reason();
        detach(sequence, row);
        boolean returns = dueMillis <= nowMillis;
        MessageHistory history = returns || !reason.isEmpty()
                ? lease.history().failed(row.failedAt(nowMillis, reason.isEmpty() ? ReceiveFailure.RELEASED : reason))
                : lease.history();
        if (returns) {
            retry(sequence, row, history, nowMillis);
        } else {
            hide(sequence, row.leasedUntil(dueMillis, history));
        }
    }

    /** Returns a leased message without counting its receive. */
    public void returnUnseen(long sequence) {
        MessageStateRow row = get(sequence).orElseThrow();
        detach(sequence, row);
        giveBack(sequence, row, row.history().returnedUnseen());
    }

    /** Removes a message and all its rows. */
    public void remove(long sequence, MessageStateRow row) {
        if (QueueTables.arrived(sequence)) {
            new Arrivals(ledger, tx).forget(sequence, row);
        }
        removeRows(sequence, row);
    }

    /** Removes all rows of a message but the one that {@link Arrivals} keeps. */
    private void removeRows(long sequence, MessageStateRow row) {
        detach(sequence, row);
        if (row.history().isLimited()) {
            MessageLifetimes.end(ledger, tx, row.history(), sequence);
        }
        tx.delete(QueueTables.MESSAGE_STATES, key(sequence));
        ledger.stored().delete(tx, sequence);
    }

    @Override
    public int dropArrivals(int countMax) {
        return new Arrivals(ledger, tx)
                .expire(sequence -> removeRows(sequence, get(sequence).orElseThrow()), nowMillis, countMax);
    }

    @Override
    public List<Long> drop(long from, long to, int countMax) {
        List<Keys.InResource> keys = new ArrayList<>();
        List<MessageStateRow> rows = new ArrayList<>();
        tx.scan(QueueTables.MESSAGE_STATES, key(from), key(to), (key, row) -> {
            keys.add(key);
            rows.add(row);
            return keys.size() < countMax;
        });
        for (int i = 0; i < keys.size(); i++) {
            remove(keys.get(i).number(), rows.get(i));
            Traces.expired(keys.get(i).number(), nowMillis, ledger, tx);
        }
        return keys.stream().map(Keys.InResource::number).toList();
    }

    /** Makes messages visible whose lease or delay is over, a bounded number; the next command continues. */
    public void settle() {
        settleDue();
        if (ledger.wakeMillis() <= nowMillis) {
            Tenants.open(ledger, tx).wake();
        }
    }

    private void settleDue() {
        if (ledger.dueFloorMillis() > nowMillis) {
            return;
        }
        int limit = ledger.cleanup().limit();
        List<Keys.Due> due = new ArrayList<>();
        long[] floor = {Long.MAX_VALUE};
        tx.scan(QueueTables.DUE, due(ledger.dueFloorMillis(), 0), due(Long.MAX_VALUE, -1L), (key, empty) -> {
            if (key.dueMillis() > nowMillis || due.size() == limit) {
                floor[0] = key.dueMillis();
                return false;
            }
            due.add(key);
            return true;
        });
        // Before the loop, because a retry may be due earlier.
        ledger.setDueFloorMillis(floor[0]);
        for (Keys.Due key : due) {
            MessageStateRow row =
                    get(key.number()).orElseThrow(() -> new IllegalStateException("a due message is not held: " + key));
            detach(key.number(), row);
            if (row.state() == State.LEASED) {
                timeOut(key.number(), row);
            } else {
                giveBack(key.number(), row, row.history());
            }
        }
        ledger.cleanup().spend(due.size());
    }

    private void timeOut(long sequence, MessageStateRow row) {
        MessageHistory history = row.history().failed(row.failedAt(nowMillis, ReceiveFailure.TIMED_OUT));
        if (Retries.followsTimeout(row.history(), row.receives())) {
            retry(sequence, row, history, row.dueMillis());
        } else {
            giveBack(sequence, row, history);
        }
    }

    /** A message that waits for its retry is delayed, so that it takes no room under a limit of messages in flight. */
    private void retry(long sequence, MessageStateRow row, MessageHistory history, long failedMillis) {
        long dueMillis = failedMillis + Retries.waitMillis(sequence, row.receives(), history, ledger, tx);
        if (dueMillis <= nowMillis) {
            giveBack(sequence, row, history);
            return;
        }
        tx.put(QueueTables.MESSAGE_STATES, key(sequence), row.delayedUntil(dueMillis, history));
        tx.put(QueueTables.DUE, due(dueMillis, sequence), EmptyRow.MARK);
        countDelayed(dueMillis, row.rank());
    }

    private void countDelayed(long dueMillis, Rank rank) {
        ledger.addDelayed(1);
        tenant(rank).ifPresent(tenant -> tenant.delayed++);
        ledger.dueAt(dueMillis);
    }

    /** Removes a message from the index of its state. */
    private void detach(long sequence, MessageStateRow row) {
        switch (row.state()) {
            case DELAYED -> {
                tx.delete(QueueTables.DUE, due(row.dueMillis(), sequence));
                ledger.addDelayed(-1);
                tenant(row.rank()).ifPresent(tenant -> tenant.delayed--);
            }
            case LEASED -> {
                tx.delete(QueueTables.DUE, due(row.dueMillis(), sequence));
                ledger.addLeased(-1);
                tenant(row.rank()).ifPresent(tenant -> tenant.leased--);
            }
            case RETURNED -> visible.hide(row);
        }
    }

    private Optional<Tenant> tenant(Rank rank) {
        return rank.tenant() == 0
                ? Optional.empty()
                : Optional.of(Tenants.open(ledger, tx).of(rank.tenant()));
    }

    private void hide(long sequence, MessageStateRow row) {
        tx.put(QueueTables.MESSAGE_STATES, key(sequence), row);
        tx.put(QueueTables.DUE, due(row.dueMillis(), sequence), EmptyRow.MARK);
        ledger.addLeased(1);
        tenant(row.rank()).ifPresent(tenant -> tenant.leased++);
        ledger.dueAt(row.dueMillis());
    }

    private void giveBack(long sequence, MessageStateRow row, MessageHistory history) {
        tx.put(QueueTables.MESSAGE_STATES, key(sequence), visible.show(sequence, row.leasedUntil(0, history)));
    }

    private Keys.InResource key(long number) {
        return new Keys.InResource(ledger.queue(), number);
    }

    private Keys.Due due(long dueMillis, long sequence) {
        return new Keys.Due(ledger.queue(), dueMillis, sequence);
    }
}
