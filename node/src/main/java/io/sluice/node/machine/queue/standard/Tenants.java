package io.sluice.node.machine.queue.standard;

import io.sluice.node.machine.queue.ledger.DeliveryQuota;
import io.sluice.node.machine.queue.ledger.GroupWakes;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.FifoNumberRow;
import io.sluice.node.state.queue.Rank;
import io.sluice.node.state.queue.TenantStateRow;
import io.sluice.node.state.queue.TenantTables;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The tenants of one standard queue during one command: caches the rows of those that the command touches, and keeps
 * the order of service and the wake times up to date. A tenant is in that order exactly while it can deliver something,
 * so a throttled one costs others nothing. A tenant without messages has no row, unless it is parked or must remember
 * how far its rate is used up.
 */
public final class Tenants implements QueueLedger.TenantCache {
    private final QueueLedger ledger;
    private final Tx tx;
    private final SortedMap<Long, Tenant> touched = new TreeMap<>();
    private final SortedMap<String, Tenant> begun = new TreeMap<>();
    private final SortedMap<Integer, PriorityBacklog> loose = new TreeMap<>();
    private final GroupWakes wakes;
    final TenantScheduler scheduler;
    final PriorityScheduler priorities;
    private long nextTenant;
    long given;
    long parked;

    /** Visible messages of one priority that have no tenant. */
    static final class PriorityBacklog {
        long count;
        long floor;
    }

    /** The tenants of a queue. Call this only when needed: it costs a row even if there are none. */
    static Tenants open(QueueLedger ledger, Tx tx) {
        return ledger.tenants(Tenants.class, () -> new Tenants(ledger, tx));
    }

    private Tenants(QueueLedger ledger, Tx tx) {
        this.ledger = ledger;
        this.tx = tx;
        TenantStateRow row = row(tx, ledger.queue());
        scheduler = new TenantScheduler(ledger.queue(), row, tx);
        priorities = new PriorityScheduler(row.passes(), row.served());
        wakes = new GroupWakes(ledger, row.review(), tx);
        nextTenant = row.nextTenant();
        given = row.given();
        parked = row.parked();
        for (TenantStateRow.Loose one : row.loose()) {
            PriorityBacklog known = loose(one.priority());
            known.count = one.count();
            known.floor = one.floor();
        }
    }

    static TenantStateRow row(View view, ResourceId queue) {
        return view.get(TenantTables.STATES, new Keys.OfResource(queue)).orElse(TenantStateRow.EMPTY);
    }

    /** The tenant with this number, which must have a row. */
    Tenant of(long number) {
        return touched.computeIfAbsent(
                number,
                unused -> tx.get(TenantTables.TENANTS, key(number))
                        .map(row -> capped(Tenant.of(number, row)))
                        .orElseThrow(() -> new IllegalStateException("a message has no tenant: " + number)));
    }

    /** Under the current rate a tenant can be at most one burst ahead, whatever rate it used before. */
    private Tenant capped(Tenant tenant) {
        tenant.paidMicros =
                DeliveryQuota.capped(ledger.delivery().limits().groupRate(), tenant.paidMicros, ledger.nowMillis());
        return tenant;
    }

    /** The tenant with this name, created if missing. */
    Tenant of(String name) {
        return existing(name)
                .orElseGet(() -> begun.computeIfAbsent(name, unused -> {
                    Tenant tenant = Tenant.begun(nextTenant++, name);
                    touched.put(tenant.number, tenant);
                    return tenant;
                }));
    }

    /** The tenant with this name, if it has a row or was created by this command. */
    Optional<Tenant> existing(String name) {
        Optional<Tenant> now = Optional.ofNullable(begun.get(name));
        return now.isPresent() ? now : number(tx, ledger.queue(), name).map(this::of);
    }

    static Optional<Long> number(View view, ResourceId queue, String name) {
        return view.get(TenantTables.NAMES, new Keys.TextIn(queue, name)).map(FifoNumberRow::number);
    }

    /** The rank of a message, from the name of its tenant, which may be empty, and its priority. */
    Rank rank(String name, int priority) {
        return new Rank(name.isEmpty() ? 0 : of(name).number, priority);
    }

    PriorityBacklog loose(int priority) {
        return loose.computeIfAbsent(priority, unused -> new PriorityBacklog());
    }

    /** Whether a tenant or priority backlog can deliver messages of a priority. */
    boolean offers(int priority) {
        return loose(priority).count > 0 || scheduler.count(priority) > 0;
    }

    /** What the limits allow a tenant to deliver now. */
    DeliveryQuota allowance(Tenant tenant) {
        if (tenant.parkedMillis != 0) {
            return DeliveryQuota.THROTTLED;
        }
        DeliveryLimits limits = ledger.delivery().limits();
        return DeliveryQuota.of(
                limits.groupRate(), tenant.paidMicros, limits.groupInFlightMax(), tenant.leased, ledger.nowMillis());
    }

    /** Charges delivered messages to the rate of a tenant. */
    void pay(Tenant tenant, long messages) {
        tenant.paidMicros = DeliveryQuota.paid(
                ledger.delivery().limits().groupRate(), tenant.paidMicros, messages, ledger.nowMillis());
    }

    /** Re-checks tenants whose wake time has come, and some of those that a change of limits may have opened. */
    void wake() {
        wakes.due().forEach(this::of);
        save();
    }

    /** Starts to re-check throttled tenants after a change of limits, a bounded number per command. */
    void review() {
        wakes.review();
    }

    /** The tenant to serve next at a priority, if the limits allow any. */
    Optional<Tenant> next(int priority) {
        for (int left = ledger.cleanup().limit(); left > 0; left--) {
            Optional<Tenant> tenant = scheduler.first(priority).map(this::of);
            if (tenant.isEmpty() || allowance(tenant.get()).messages() > 0) {
                return tenant;
            }
            // The limits have become stricter since it got its position.
            settle(tenant.get());
            ledger.cleanup().spend(1);
        }
        return Optional.empty();
    }

    /** Puts a tenant that was served at a priority at the end of the order, if it has messages left. */
    void served(Tenant tenant, int priority) {
        boolean open = allowance(tenant).messages() > 0;
        scheduler.place(tenant, tenant.backlog(priority), open, true);
        settle(tenant);
    }

    @Override
    public void save() {
        for (Tenant tenant : touched.values()) {
            settle(tenant);
            store(tenant);
        }
        touched.clear();
        begun.clear();
    }

    private void settle(Tenant tenant) {
        DeliveryQuota quota = allowance(tenant);
        boolean open = quota.messages() > 0;
        tenant.backlogs().forEach(backlog -> scheduler.place(tenant, backlog, open, false));
        long visible = tenant.visible();
        long throttled = open ? 0 : visible;
        ledger.addThrottled(throttled - tenant.throttled);
        tenant.throttled = throttled;
        long wakeMillis = tenant.parkedMillis != 0
                ? 0
                : GroupWakes.wakeMillis(
                        ledger.delivery().limits(),
                        tenant.paidMicros,
                        tenant.leased,
                        !open && visible > 0,
                        tenant.isEmpty(),
                        ledger.nowMillis());
        tenant.wakeMillis = wakes.set(tenant.number, tenant.wakeMillis, wakeMillis);
    }

    private void store(Tenant tenant) {
        boolean kept = !tenant.isEmpty() || tenant.parkedMillis != 0 || tenant.wakeMillis != 0;
        list(tenant);
        Keys.TextIn name = new Keys.TextIn(ledger.queue(), tenant.name);
        if (!kept) {
            if (!tenant.begun) {
                tx.delete(TenantTables.TENANTS, key(tenant.number));
                tx.delete(TenantTables.NAMES, name);
            }
        } else if (tenant.begun) {
            tx.insert(TenantTables.TENANTS, key(tenant.number), tenant.row());
            // Not an insert: the name may have been used before, with another number.
            tx.put(TenantTables.NAMES, name, new FifoNumberRow(tenant.number));
            tenant.begun = false;
        } else {
            tx.put(TenantTables.TENANTS, key(tenant.number), tenant.row());
        }
    }

    private void list(Tenant tenant) {
        boolean now = tenant.parkedMillis != 0;
        if (now && !tenant.listed) {
            tx.put(TenantTables.PARKED, key(tenant.number), EmptyRow.MARK);
            parked++;
        } else if (!now && tenant.listed) {
            tx.delete(TenantTables.PARKED, key(tenant.number));
            parked--;
        }
        tenant.listed = now;
    }

    @Override
    public void close() {
        save();
        List<TenantStateRow.Loose> rows = loose.entrySet().stream()
                .filter(one -> one.getValue().count > 0)
                .map(one -> new TenantStateRow.Loose(one.getKey(), one.getValue().count, one.getValue().floor))
                .toList();
        tx.put(
                TenantTables.STATES,
                new Keys.OfResource(ledger.queue()),
                new TenantStateRow(
                        nextTenant,
                        scheduler.nextPlace,
                        scheduler.rows(),
                        rows,
                        priorities.passes(),
                        priorities.served(),
                        given,
                        parked,
                        wakes.reviewed()));
    }

    /** Removes all rows of a queue's tenants, if it has any. */
    public static void clear(ResourceId queue, Tx tx) {
        Keys.OfResource key = new Keys.OfResource(queue);
        Optional<TenantStateRow> row = tx.get(TenantTables.STATES, key);
        if (row.isEmpty()) {
            return;
        }
        ResourceId next = new ResourceId(queue.value() + 1);
        Keys.InResource from = new Keys.InResource(queue, 0);
        Keys.InResource to = new Keys.InResource(next, 0);
        tx.deleteRange(TenantTables.NAMES, new Keys.TextIn(queue, ""), new Keys.TextIn(next, ""));
        tx.deleteRange(TenantTables.TENANTS, from, to);
        tx.deleteRange(TenantTables.TENANT_BACKLOGS, new Keys.InLine(queue, 0, 0), new Keys.InLine(next, 0, 0));
        tx.deleteRange(TenantTables.TENANT_TURNS, new Keys.InLine(queue, 0, 0), new Keys.InLine(next, 0, 0));
        tx.deleteRange(TenantTables.WAKES, new Keys.Due(queue, 0, 0), new Keys.Due(next, 0, 0));
        tx.deleteRange(TenantTables.PARKED, from, to);
        // Keep the counters, so that no number is used twice.
        TenantStateRow was = row.get();
        tx.put(
                TenantTables.STATES,
                key,
                new TenantStateRow(
                        was.nextTenant(),
                        was.nextPlace(),
                        List.of(),
                        List.of(),
                        was.passes(),
                        was.served(),
                        was.given(),
                        0,
                        Optional.empty()));
    }

    private Keys.InResource key(long number) {
        return new Keys.InResource(ledger.queue(), number);
    }
}
