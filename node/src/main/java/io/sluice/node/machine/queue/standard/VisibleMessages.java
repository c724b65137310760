package io.sluice.node.machine.queue.standard;

import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.Rank;
import io.sluice.node.state.queue.ReturnRow;
import io.sluice.node.state.queue.TenantTables;
import java.util.ArrayList;
import java.util.List;

/**
 * The delivery orders of those visible messages of one standard queue that have a held row: one for all without a
 * tenant and of default priority, and one for each tenant and priority. Numbers in an order are given once, as messages
 * become visible, so that a deleted row leaves no tombstone.
 */
final class VisibleMessages {
    private final QueueLedger ledger;
    private final Tx tx;

    VisibleMessages(QueueLedger ledger, Tx tx) {
        this.ledger = ledger;
        this.tx = tx;
    }

    /** Puts a message at the end of its order; returns its new row. */
    MessageStateRow show(long sequence, MessageStateRow row) {
        long number = ledger.takeReturnNumber();
        Rank rank = row.rank();
        if (rank.isPlain()) {
            tx.insert(QueueTables.RETURNED, key(number), new ReturnRow(sequence));
            ledger.addReturned(1);
            return row.returned(number, row.history());
        }
        tx.insert(TenantTables.TENANT_BACKLOGS, key(rank, number), new ReturnRow(sequence));
        ledger.addBacklogged(1);
        if (rank.tenant() == 0) {
            Tenants.PriorityBacklog loose = Tenants.open(ledger, tx).loose(rank.priority());
            loose.floor = loose.count++ == 0 ? number : loose.floor;
        } else {
            Tenant.Backlog backlog = Tenants.open(ledger, tx).of(rank.tenant()).backlog(rank.priority());
            backlog.floor = backlog.count++ == 0 ? number : backlog.floor;
        }
        return row.returned(number, row.history());
    }

    /** Removes a message from its order. */
    void hide(MessageStateRow row) {
        Rank rank = row.rank();
        if (rank.isPlain()) {
            tx.delete(QueueTables.RETURNED, key(row.returnNumber()));
            ledger.addReturned(-1);
            return;
        }
        tx.delete(TenantTables.TENANT_BACKLOGS, key(rank, row.returnNumber()));
        ledger.addBacklogged(-1);
        if (rank.tenant() == 0) {
            Tenants.open(ledger, tx).loose(rank.priority()).count--;
        } else {
            Tenants.open(ledger, tx).of(rank.tenant()).backlog(rank.priority()).count--;
        }
    }

    /** The first messages of a tenant with one priority, up to {@code count}. */
    List<Long> first(Tenant tenant, int priority, int count) {
        Tenant.Backlog backlog = tenant.backlog(priority);
        List<Long> numbers = new ArrayList<>(count);
        List<Long> sequences = first(new Rank(tenant.number, priority), backlog.floor, count, numbers);
        backlog.floor = numbers.isEmpty() ? backlog.floor : numbers.get(0);
        return sequences;
    }

    /** The first messages of one priority that have no tenant, up to {@code count}. */
    List<Long> first(Tenants.PriorityBacklog loose, int priority, int count) {
        List<Long> numbers = new ArrayList<>(count);
        List<Long> sequences = first(new Rank(0, priority), loose.floor, count, numbers);
        loose.floor = numbers.isEmpty() ? loose.floor : numbers.get(0);
        return sequences;
    }

    private List<Long> first(Rank rank, long floor, int count, List<Long> numbers) {
        List<Long> sequences = new ArrayList<>(count);
        tx.scan(TenantTables.TENANT_BACKLOGS, key(rank, floor), key(rank, ledger.nextReturn()), (key, row) -> {
            numbers.add(key.number());
            sequences.add(row.sequence());
            return sequences.size() < count;
        });
        return sequences;
    }

    private Keys.InResource key(long number) {
        return new Keys.InResource(ledger.queue(), number);
    }

    private Keys.InLine key(Rank rank, long number) {
        return new Keys.InLine(ledger.queue(), TenantTables.backlog(rank), number);
    }
}
