package io.sluice.node.machine.queue.standard;

import io.sluice.node.model.Invariant;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.FifoNumberRow;
import io.sluice.node.state.queue.TenantStateRow;
import io.sluice.node.state.queue.TenantTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Chooses the tenant to serve next: for each priority, those with fewer messages in flight go first, and among those
 * with about as many, the one that was served longest ago. Each part of the order knows where it starts, so that
 * finding its first tenant reads no tombstones.
 */
final class TenantScheduler {
    private final ResourceId queue;
    private final Tx tx;
    private final SortedMap<Integer, Part> parts = new TreeMap<>();
    long nextPlace;

    /** Tenants of one priority with about as many messages in flight. */
    private static final class Part {
        long count;
        long floor;

        private Part(long count, long floor) {
            this.count = count;
            this.floor = floor;
        }
    }

    TenantScheduler(ResourceId queue, TenantStateRow row, Tx tx) {
        this.queue = queue;
        this.tx = tx;
        nextPlace = row.nextPlace();
        row.turnses().forEach(one -> parts.put(one.number(), new Part(one.count(), one.floor())));
    }

    List<TenantStateRow.Turns> rows() {
        List<TenantStateRow.Turns> rows = new ArrayList<>(parts.size());
        parts.forEach((number, part) -> rows.add(new TenantStateRow.Turns(number, part.count, part.floor)));
        return rows;
    }

    /** How many tenants can deliver messages of a priority. */
    long count(int priority) {
        long sum = 0;
        for (Part part : of(priority).values()) {
            sum += part.count;
        }
        return sum;
    }

    /** Number of the tenant to serve next at a priority. */
    Optional<Long> first(int priority) {
        SortedMap<Integer, Part> found = of(priority);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        int turns = found.firstKey();
        Part part = found.values().iterator().next();
        long[] number = {0};
        tx.scan(TenantTables.TENANT_TURNS, key(turns, part.floor), key(turns, nextPlace), (key, row) -> {
            number[0] = row.number();
            part.floor = key.number();
            return false;
        });
        Invariant.check(number[0] != 0, "the scheduler has as many tenants as it counts");
        return Optional.of(number[0]);
    }

    /**
     * Updates the position of a backlog: none while it can deliver nothing, and the end of its part when it moves there
     * or was served {@code again}.
     */
    void place(Tenant tenant, Tenant.Backlog backlog, boolean open, boolean again) {
        boolean has = open && backlog.count > 0;
        int turns = TenantTables.turns(backlog.priority, tenant.leased);
        if (backlog.place != 0 && (!has || again || backlog.turns != turns)) {
            remove(backlog);
        }
        if (has && backlog.place == 0) {
            backlog.turns = turns;
            backlog.place = nextPlace++;
            tx.insert(TenantTables.TENANT_TURNS, key(turns, backlog.place), new FifoNumberRow(tenant.number));
            parts.computeIfAbsent(turns, unused -> new Part(0, backlog.place)).count++;
        }
    }

    private void remove(Tenant.Backlog backlog) {
        tx.delete(TenantTables.TENANT_TURNS, key(backlog.turns, backlog.place));
        Part part = Optional.ofNullable(parts.get(backlog.turns))
                .orElseThrow(() -> new IllegalStateException("no such scheduling class: " + backlog.turns));
        if (--part.count == 0) {
            parts.remove(backlog.turns);
        }
        backlog.place = 0;
        backlog.turns = 0;
    }

    private SortedMap<Integer, Part> of(int priority) {
        return parts.subMap(TenantTables.turns(priority, 0), TenantTables.turns(priority + 1, 0));
    }

    private Keys.InLine key(int turns, long place) {
        return new Keys.InLine(queue, turns, place);
    }
}
