package io.sluice.node.sim;

import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.QueueStateRow;
import io.sluice.node.state.queue.Rank;
import io.sluice.node.state.queue.TenantRow;
import io.sluice.node.state.queue.TenantStateRow;
import io.sluice.node.state.queue.TenantTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Holds the rows of one standard queue's tenants to a scan of themselves and of its messages (Q8). */
final class TenantRowsCheck {
    private final View view;
    private final ResourceId id;
    private final SortedMap<Long, TenantRow> tenants = new TreeMap<>();
    private final SortedMap<Long, Long> stranded = new TreeMap<>();
    private final Map<Long, SortedMap<Long, Long>> strands = new HashMap<>();
    private final TenantStateRow state;

    TenantRowsCheck(View view, ResourceId id) {
        this.view = view;
        this.id = id;
        state = view.get(TenantTables.STATES, new Keys.OfResource(id)).orElse(TenantStateRow.EMPTY);
        view.scan(TenantTables.TENANTS, key(0), key(-1), (key, row) -> tenants.put(key.number(), row) == null);
        view.scan(TenantTables.TENANT_BACKLOGS, line(0, 0), line(-1, -1), (key, row) -> {
            strands.computeIfAbsent(key.line(), unused -> new TreeMap<>()).put(key.number(), row.sequence());
            return stranded.put(row.sequence(), key.number()) == null;
        });
    }

    /** Numbers of the returns of what is in strands, by sequence. */
    SortedMap<Long, Long> stranded() {
        return stranded;
    }

    void check(SortedMap<Long, MessageStateRow> held, QueueStateRow base) {
        held.forEach((sequence, row) -> {
            SortedMap<Long, Long> strand = backlog(row.rank());
            boolean in =
                    row.state() == MessageStateRow.State.RETURNED && !row.rank().isPlain();
            holds(in == strand.containsValue(sequence), "visible is in its strand: ", sequence);
            holds(row.rank().tenant() == 0 || tenants.containsKey(row.rank().tenant()), "has a tenant: ", row);
        });
        long throttled = 0;
        long rotas = 0;
        for (Map.Entry<Long, TenantRow> one : tenants.entrySet()) {
            tenant(one.getKey(), one.getValue(), held, base);
            throttled += one.getValue().throttled();
            rotas += one.getValue().backlogs().stream()
                    .filter(backlog -> backlog.place() != 0)
                    .count();
        }
        holds(base.tenants().visible() == stranded.size(), "what is in strands is counted: ", base);
        holds(base.tenants().throttled() == throttled, "what is throttled is counted: ", base);
        rotas(rotas);
        loose();
        wakes(base);
    }

    private void tenant(long number, TenantRow row, SortedMap<Long, MessageStateRow> held, QueueStateRow base) {
        List<MessageStateRow> own = held.values().stream()
                .filter(one -> one.rank().tenant() == number)
                .toList();
        holds(count(own, MessageStateRow.State.LEASED) == row.leased(), "leased are counted: ", row);
        holds(count(own, MessageStateRow.State.DELAYED) == row.delayed(), "delayed are counted: ", row);
        long visible = 0;
        for (TenantRow.Backlog backlog : row.backlogs()) {
            SortedMap<Long, Long> there = backlog(new Rank(number, backlog.priority()));
            holds(there.size() == backlog.count() && backlog.count() > 0, "a strand is counted: ", row);
            holds(there.firstKey() >= backlog.floor(), "the floor of a strand: ", row);
            boolean open = row.throttled() == 0;
            holds(open == (backlog.place() != 0), "whoever may give something is in the rota: ", row);
            holds(
                    backlog.place() == 0 || backlog.turns() == TenantTables.turns(backlog.priority(), row.leased()),
                    "in the right part of it: ",
                    row);
            visible += backlog.count();
        }
        holds(count(own, MessageStateRow.State.RETURNED) == visible, "visible are counted: ", row);
        holds(row.throttled() == 0 || row.throttled() == visible, "all is throttled or nothing: ", row);
        holds(row.parkedMillis() == 0 || row.throttled() == visible, "a parked one is throttled: ", row);
        holds(
                visible + row.leased() + row.delayed() > 0 || row.parkedMillis() != 0 || row.wakeMillis() != 0,
                "a tenant without messages has no row: ",
                row);
        Optional<Long> named =
                view.get(TenantTables.NAMES, new Keys.TextIn(id, row.name())).map(name -> name.number());
        holds(named.equals(Optional.of(number)), "a tenant is found by its name: ", row);
        boolean wakes = row.wakeMillis() != 0;
        holds(
                !wakes
                        || view.get(TenantTables.WAKES, new Keys.Due(id, row.wakeMillis(), number))
                                .isPresent(),
                "it is known when a tenant wakes: ",
                row);
        holds(!wakes || base.tenants().wakeMillis() <= row.wakeMillis(), "the floor of wakes: ", base);
        holds(
                view.get(TenantTables.PARKED, key(number)).isPresent() == (row.parkedMillis() != 0),
                "parked are listed: ",
                row);
    }

    private void rotas(long expected) {
        Map<Integer, Long> counts = new HashMap<>();
        view.scan(TenantTables.TENANT_TURNS, line(0, 0), line(-1, -1), (key, row) -> {
            TenantRow tenant = tenants.get(row.number());
            holds(
                    tenant != null
                            && tenant.backlogs().stream()
                                    .anyMatch(backlog ->
                                            backlog.place() == key.number() && backlog.turns() == key.line()),
                    "who is in the rota knows it: ",
                    key);
            counts.merge((int) key.line(), 1L, Long::sum);
            return true;
        });
        holds(counts.values().stream().mapToLong(Long::longValue).sum() == expected, "the rota has no more");
        Map<Integer, Long> said = new HashMap<>();
        state.turnses().forEach(part -> said.put(part.number(), part.count()));
        holds(said.equals(counts), "the parts of the rota are counted: ", state, " but ", counts);
    }

    private void loose() {
        Map<Integer, Long> said = new HashMap<>();
        state.loose().forEach(one -> said.put(one.priority(), one.count()));
        Map<Integer, Long> counts = new HashMap<>();
        for (int priority = 0; priority < 10; priority++) {
            long size = backlog(new Rank(0, priority)).size();
            if (size > 0) {
                counts.put(priority, size);
            }
        }
        holds(said.equals(counts), "what has no tenant is counted: ", state, " but ", counts);
    }

    private void wakes(QueueStateRow base) {
        view.scan(TenantTables.WAKES, new Keys.Due(id, 0, 0), new Keys.Due(id, -1, -1), (key, empty) -> {
            TenantRow row = tenants.get(key.number());
            holds(row != null && row.wakeMillis() == key.dueMillis(), "who wakes knows it: ", key, " ", base);
            return true;
        });
    }

    private SortedMap<Long, Long> backlog(Rank rank) {
        return strands.getOrDefault(TenantTables.backlog(rank), new TreeMap<>());
    }

    private static long count(List<MessageStateRow> rows, MessageStateRow.State which) {
        return rows.stream().filter(row -> row.state() == which).count();
    }

    private Keys.InResource key(long number) {
        return new Keys.InResource(id, number);
    }

    private Keys.InLine line(long line, long number) {
        return new Keys.InLine(id, line, number);
    }

    private static void holds(boolean condition, Object... what) {
        Rule.Q8_CONSERVATION.holds(condition, what);
    }
}
