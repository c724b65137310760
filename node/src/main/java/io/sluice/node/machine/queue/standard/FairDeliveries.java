package io.sluice.node.machine.queue.standard;

import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.ReceiveBatch;
import io.sluice.node.model.Limits;
import io.sluice.node.state.Tx;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One receive from a standard queue in which tenants or several priorities have messages waiting. Priorities share by
 * weight. Within a priority, tenants alternate with messages that have none, and the tenant with the fewest messages in
 * flight goes first.
 */
final class FairDeliveries {
    private final HeldMessages held;
    private final Leases deliveries;
    private final Tenants tenants;
    /** Priorities that can deliver nothing more in this receive. */
    private final SortedSet<Integer> exhausted = new TreeSet<>();

    FairDeliveries(QueueLedger ledger, HeldMessages held, Leases deliveries, Tx tx) {
        this.held = held;
        this.deliveries = deliveries;
        this.tenants = Tenants.open(ledger, tx);
    }

    void lease(long dueMillis, ReceiveBatch batch) {
        // Leases that expired just now may have changed which tenant is next.
        tenants.save();
        while (batch.missing() > 0) {
            SortedSet<Integer> waiting = waiting();
            if (waiting.isEmpty()) {
                return;
            }
            int priority = tenants.priorities.next(waiting);
            int before = batch.missing();
            if (!leaseSome(priority, waiting.size() == 1, dueMillis, batch)) {
                exhausted.add(priority);
            }
            for (int i = batch.missing(); i < before; i++) {
                tenants.given++;
                if (waiting.size() > 1) {
                    tenants.priorities.give(priority);
                }
            }
        }
    }

    private SortedSet<Integer> waiting() {
        SortedSet<Integer> waiting = new TreeSet<>();
        for (int priority = 0; priority <= Limits.PRIORITY_MAX; priority++) {
            boolean plain = priority == Limits.PRIORITY_DEFAULT && deliveries.hasPlain();
            if (!exhausted.contains(priority) && (plain || tenants.offers(priority))) {
                waiting.add(priority);
            }
        }
        return waiting;
    }

    /** Leases messages of a priority, or moves dead letters away; false when it can do neither. */
    private boolean leaseSome(int priority, boolean alone, long dueMillis, ReceiveBatch batch) {
        boolean plain = priority == Limits.PRIORITY_DEFAULT && deliveries.hasPlain();
        Tenants.PriorityBacklog loose = tenants.loose(priority);
        boolean free = plain || loose.count > 0;
        // Each message without a tenant would count as an idle tenant of its own: together they get every other
        // delivery, and no more.
        Optional<Tenant> tenant = free && tenants.given % 2 == 0 ? Optional.empty() : tenants.next(priority);
        if (tenant.isPresent()) {
            int most = alone && !free && tenants.scheduler.count(priority) == 1 ? batch.missing() : 1;
            return lease(tenant.get(), priority, most, dueMillis, batch);
        }
        if (plain) {
            deliveries.leaseOnePlain(tenants.given / 2, dueMillis, batch);
            return true;
        }
        return loose.count > 0 && leaseAll(held.visible().first(loose, priority, 1), dueMillis, batch);
    }

    private boolean lease(Tenant tenant, int priority, int most, long dueMillis, ReceiveBatch batch) {
        int count = (int) Math.min(most, tenants.allowance(tenant).messages());
        int before = batch.missing();
        boolean done = leaseAll(held.visible().first(tenant, priority, count), dueMillis, batch);
        tenants.pay(tenant, before - batch.missing());
        tenants.served(tenant, priority);
        return done;
    }

    private boolean leaseAll(List<Long> sequences, long dueMillis, ReceiveBatch batch) {
        for (long sequence : sequences) {
            if (!deliveries.leaseBacklogged(sequence, dueMillis, batch)) {
                return false;
            }
        }
        return true;
    }

    /** Leases the messages that this class chooses. */
    interface Leases {
        /** Whether there is a message without a tenant and with the default priority. */
        boolean hasPlain();

        /**
         * Leases one such message, or moves dead letters away; {@code turn} alternates between returned and fresh ones.
         */
        void leaseOnePlain(long turn, long dueMillis, ReceiveBatch batch);

        /**
         * Leases a message of a tenant or priority backlog, or moves it away if it was received too often; false if
         * neither.
         */
        boolean leaseBacklogged(long sequence, long dueMillis, ReceiveBatch batch);
    }
}
