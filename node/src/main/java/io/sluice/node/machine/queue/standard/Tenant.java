package io.sluice.node.machine.queue.standard;

import io.sluice.node.state.queue.TenantRow;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** State of one tenant of a standard queue during one command. */
final class Tenant {
    final long number;
    final String name;
    long delayed;
    long leased;
    /** Log time at which it was parked; 0 when it is not parked. */
    long parkedMillis;
    /** Whether the stored list of parked tenants contains it. */
    boolean listed;
    /** Log time in microseconds up to which its rate is used up. */
    long paidMicros;
    /** Log time at which its limits are checked again; 0 if they need not be. */
    long wakeMillis;
    /** Its messages that the queue counts as throttled. */
    long throttled;
    /** Whether it has no row yet. */
    boolean begun;

    private final SortedMap<Integer, Backlog> backlogs = new TreeMap<>();

    /** Visible messages of the tenant with one priority. */
    static final class Backlog {
        final int priority;
        long count;
        long floor;
        int turns;
        /** Position in the order of {@link TenantScheduler}; 0 for none. */
        long place;

        private Backlog(int priority) {
            this.priority = priority;
        }
    }

    private Tenant(long number, String name) {
        this.number = number;
        this.name = name;
    }

    static Tenant begun(long number, String name) {
        Tenant tenant = new Tenant(number, name);
        tenant.begun = true;
        return tenant;
    }

    static Tenant of(long number, TenantRow row) {
        Tenant tenant = new Tenant(number, row.name());
        tenant.delayed = row.delayed();
        tenant.leased = row.leased();
        tenant.parkedMillis = row.parkedMillis();
        tenant.listed = row.parkedMillis() != 0;
        tenant.paidMicros = row.paidMicros();
        tenant.wakeMillis = row.wakeMillis();
        tenant.throttled = row.throttled();
        for (TenantRow.Backlog one : row.backlogs()) {
            Backlog backlog = tenant.backlog(one.priority());
            backlog.count = one.count();
            backlog.floor = one.floor();
            backlog.turns = one.turns();
            backlog.place = one.place();
        }
        return tenant;
    }

    /** The row to store, without empty backlogs. */
    TenantRow row() {
        List<TenantRow.Backlog> stored = new ArrayList<>(backlogs.size());
        for (Backlog one : backlogs.values()) {
            if (one.count > 0) {
                stored.add(new TenantRow.Backlog(one.priority, one.count, one.floor, one.turns, one.place));
            }
        }
        return new TenantRow(name, delayed, leased, stored, parkedMillis, paidMicros, wakeMillis, throttled);
    }

    Backlog backlog(int priority) {
        return backlogs.computeIfAbsent(priority, Backlog::new);
    }

    /** The backlogs that it has, or had during this command. */
    List<Backlog> backlogs() {
        return List.copyOf(backlogs.values());
    }

    /** Visible messages of all priorities. */
    long visible() {
        long sum = 0;
        for (Backlog one : backlogs.values()) {
            sum += one.count;
        }
        return sum;
    }

    boolean isEmpty() {
        return delayed == 0 && leased == 0 && visible() == 0;
    }
}
