package io.sluice.node.machine.queue.fifo;

import io.sluice.node.machine.queue.ledger.DeliveryQuota;
import io.sluice.node.machine.queue.ledger.GroupWakes;
import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.model.queue.Rate;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.FifoEntryRow.State;
import io.sluice.node.state.queue.FifoNumberRow;
import io.sluice.node.state.queue.FifoTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The message groups of one FIFO queue during one command: caches the rows of the groups that the command touches, and
 * keeps the order of the ready ones. A group is in that order exactly while it can deliver something, so a blocked one
 * costs others nothing; one that becomes ready goes to the end. A group without messages has no row, unless it must
 * remember how far its rate is used up.
 */
public final class FifoGroups {
    private final FifoLedger ledger;
    private final Tx tx;
    private final int format;
    private final SortedMap<Long, FifoGroup> touched = new TreeMap<>();

    /** Those that were asked for since the last {@link #save()}; only they can have changed. */
    private final SortedMap<Long, FifoGroup> unsaved = new TreeMap<>();

    private final SortedMap<String, FifoGroup> begun = new TreeMap<>();

    /** Positions that this command has freed in the order of ready groups and that are not before its start. */
    private final SortedSet<Long> passed = new TreeSet<>();

    private final GroupWakes wakes;

    FifoGroups(FifoLedger ledger, Tx tx, int format) {
        this.format = format;
        this.ledger = ledger;
        this.tx = tx;
        this.wakes = new GroupWakes(ledger.base(), ledger.review, tx);
    }

    /** What the limits for groups allow this one to deliver now. */
    DeliveryQuota allowance(FifoGroup group) {
        DeliveryLimits limits = ledger.base().delivery().limits();
        return DeliveryQuota.of(
                limits.groupRate(),
                DeliveryQuota.capped(
                        limits.groupRate(), group.paidMicros, ledger.base().nowMillis()),
                limits.groupInFlightMax(),
                group.leased.count(),
                ledger.base().nowMillis());
    }

    /** Charges delivered messages to the rate of a group. */
    void pay(FifoGroup group, long messages) {
        Optional<Rate> rate = ledger.base().delivery().limits().groupRate();
        long paidMicros =
                DeliveryQuota.capped(rate, group.paidMicros, ledger.base().nowMillis());
        group.paidMicros =
                DeliveryQuota.paid(rate, paidMicros, messages, ledger.base().nowMillis());
    }

    /** Re-checks groups whose wake time has come, and some of those that a change of limits may have opened. */
    void wake() {
        wakes.due().forEach(this::of);
        ledger.review = wakes.reviewed();
    }

    /** Starts to re-check throttled groups after a change of limits, a bounded number per command. */
    public void review() {
        wakes.review();
        ledger.review = wakes.reviewed();
    }

    /** The group with this number, which must have a row. */
    FifoGroup of(long number) {
        FifoGroup group = touched.computeIfAbsent(
                number,
                unused -> tx.get(FifoTables.GROUPS, key(number))
                        .map(row -> FifoGroup.of(number, row, format))
                        .orElseThrow(() -> new IllegalStateException("a message has no group: " + number)));
        unsaved.put(number, group);
        return group;
    }

    /** The group with this name, created if missing. */
    FifoGroup of(String name) {
        Optional<FifoNumberRow> known = tx.get(FifoTables.NAMES, new Keys.TextIn(ledger.queue(), name));
        if (known.isPresent()) {
            return of(known.get().number());
        }
        return begun.computeIfAbsent(name, unused -> {
            FifoGroup group = FifoGroup.begun(ledger.nextGroup++, name, format);
            touched.put(group.number, group);
            unsaved.put(group.number, group);
            return group;
        });
    }

    /** The group with this name, if it has messages; includes earlier changes of this command. */
    Optional<FifoGroup> existing(String name) {
        save();
        return tx.get(FifoTables.NAMES, new Keys.TextIn(ledger.queue(), name))
                .map(row -> {
                    FifoGroup group = of(row.number());
                    find(group);
                    return group;
                })
                .filter(group -> !group.isEmpty());
    }

    /** The groups that a receive of so many messages starts with: those that have been ready longest come first. */
    List<FifoGroup> ready(int wanted) {
        List<FifoGroup> groups = new ArrayList<>();
        long missing = wanted;
        // Positions are mostly consecutive, and a scan would search the disk for rows that are rarely there.
        for (long place = ledger.readyFloor; missing > 0 && place < ledger.nextReady; place++) {
            Optional<FifoNumberRow> row = tx.get(FifoTables.READY, key(place));
            if (row.isEmpty()) {
                scan(place, missing, groups);
                break;
            }
            missing -= add(row.get(), groups);
        }
        return groups;
    }

    private void scan(long place, long wanted, List<FifoGroup> groups) {
        long[] floor = {ledger.nextReady};
        long[] missing = {wanted};
        boolean first = groups.isEmpty();
        tx.scan(FifoTables.READY, key(place), key(ledger.nextReady), (key, row) -> {
            floor[0] = Math.min(floor[0], key.number());
            missing[0] -= add(row, groups);
            return missing[0] > 0;
        });
        ledger.readyFloor = first ? floor[0] : ledger.readyFloor;
    }

    /** Adds the group of a row; returns how many messages it can deliver. */
    private long add(FifoNumberRow row, List<FifoGroup> groups) {
        FifoGroup group = of(row.number());
        groups.add(group);
        return group.leased.isEmpty() ? group.fresh + group.returned.count() : 1;
    }

    /** Whether a receive could get more messages than it has so far. */
    boolean haveMore() {
        save();
        return ledger.offered > 0;
    }

    /** Writes the changes of this command so far. */
    void save() {
        unsaved.values().forEach(this::save);
        while (passed.remove(ledger.readyFloor)) {
            ledger.readyFloor++;
        }
        unsaved.values().stream().filter(FifoGroup::isEmpty).forEach(group -> touched.remove(group.number));
        unsaved.clear();
        begun.clear();
    }

    /** Updates the stored list of parked groups; a group without messages leaves it. */
    private void list(FifoGroup group) {
        boolean parked = group.parkedMillis != 0 && !group.isEmpty();
        if (parked == group.listed) {
            return;
        }
        if (parked) {
            tx.put(FifoTables.PARKED, key(group.number), EmptyRow.MARK);
            ledger.parked++;
        } else {
            tx.delete(FifoTables.PARKED, key(group.number));
            ledger.parked--;
        }
        group.listed = parked;
    }

    /** Determines the first returned and the first leased message of a group. */
    void find(FifoGroup group) {
        find(group, State.RETURNED);
        find(group, State.LEASED);
    }

    private void save(FifoGroup group) {
        find(group);
        limit(group);
        if (group.isReady() && group.ready == 0) {
            group.ready = ledger.nextReady++;
            tx.insert(FifoTables.READY, key(group.ready), new FifoNumberRow(group.number));
        } else if (!group.isReady() && group.ready != 0) {
            tx.delete(FifoTables.READY, key(group.ready));
            passed.add(group.ready);
            group.ready = 0;
        }
        list(group);
        ledger.offered += group.offer() - group.offered;
        group.offered = group.offer();
        Keys.TextIn name = new Keys.TextIn(ledger.queue(), group.name);
        if (group.isEmpty() && group.wakeMillis == 0) {
            tx.delete(FifoTables.GROUPS, key(group.number));
            tx.delete(FifoTables.NAMES, name);
        } else if (begun.containsKey(group.name)) {
            tx.insert(FifoTables.GROUPS, key(group.number), group.row());
            // Not an insert: the name may have been used before, with another number.
            tx.put(FifoTables.NAMES, name, new FifoNumberRow(group.number));
        } else {
            tx.put(FifoTables.GROUPS, key(group.number), group.row());
        }
    }

    private void limit(FifoGroup group) {
        DeliveryLimits limits = ledger.base().delivery().limits();
        if (!limits.holdsGroups() && group.wakeMillis == 0 && group.paidMicros == 0) {
            return;
        }
        group.paidMicros = DeliveryQuota.capped(
                limits.groupRate(), group.paidMicros, ledger.base().nowMillis());
        group.open = allowance(group).messages() > 0;
        long wakeMillis = GroupWakes.wakeMillis(
                limits,
                group.paidMicros,
                group.leased.count(),
                group.waits() && !group.open,
                group.isEmpty(),
                ledger.base().nowMillis());
        group.wakeMillis = wakes.set(group.number, group.wakeMillis, wakeMillis);
        ledger.base().addThrottled(group.throttled() - group.throttled);
        group.throttled = group.throttled();
    }

    private void find(FifoGroup group, State state) {
        FifoGroupMessages line = group.line(state);
        if (line.isExact()) {
            return;
        }
        // The guess is mostly right: messages of a group are received and deleted in order.
        if (line.guess() != 0
                && tx.get(FifoTables.ENTRIES, key(line.guess()))
                        .filter(row -> row.state() == state)
                        .isPresent()) {
            line.begins(line.guess());
            return;
        }
        long number = FifoTables.line(group.number, state);
        tx.scan(
                FifoTables.LINES,
                new Keys.InLine(ledger.queue(), number, line.floor()),
                new Keys.InLine(ledger.queue(), number + 1, 0),
                (key, empty) -> {
                    line.begins(key.number());
                    return false;
                });
    }

    private Keys.InResource key(long number) {
        return new Keys.InResource(ledger.queue(), number);
    }
}
