package io.sluice.node.machine.queue.ledger;

import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.GroupReview;
import io.sluice.node.state.queue.TenantTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * When the throttled message groups of one queue are checked again, by time or after a change of limits. Such a change
 * may affect more groups than one entry can check: then each command checks some.
 */
public final class GroupWakes {

    private final QueueLedger ledger;
    private final Tx tx;
    private Optional<GroupReview> review;

    public GroupWakes(QueueLedger ledger, Optional<GroupReview> review, Tx tx) {
        this.ledger = ledger;
        this.review = review;
        this.tx = tx;
    }

    /** Replaces the wake time of a group, where 0 means none; returns the new one. */
    public long set(long number, long before, long after) {
        if (before == after) {
            return after;
        }
        if (before != 0) {
            tx.delete(TenantTables.WAKES, new Keys.Due(ledger.queue(), before, number));
        }
        if (after != 0) {
            tx.put(TenantTables.WAKES, new Keys.Due(ledger.queue(), after, number), EmptyRow.MARK);
            ledger.setWakeMillis(Math.min(ledger.wakeMillis(), after));
        }
        return after;
    }

    /**
     * Wake time of a group; 0 for none.
     *
     * @param waits whether limits hold back a message of it
     * @param empty whether it has no message in any state
     */
    public static long wakeMillis(
            DeliveryLimits limits, long paidMicros, long leased, boolean waits, boolean empty, long nowMillis) {
        if (waits) {
            return limits.groupInFlightMax() > 0 && leased >= limits.groupInFlightMax()
                    ? QueueLedger.NEVER
                    : DeliveryQuota.nextMillis(limits.groupRate().orElseThrow(), paidMicros);
        }
        // The used-up rate of a group without messages is remembered as long as it matters.
        long paidMillis = DeliveryQuota.ceilMillis(paidMicros);
        return empty && limits.groupRate().isPresent() && paidMillis > nowMillis ? paidMillis : 0;
    }

    /** Starts to check all throttled groups. */
    public void review() {
        review = Optional.of(new GroupReview(0, 0));
        ledger.setWakeMillis(0);
    }

    /** How far that check has come; empty when it is complete. */
    public Optional<GroupReview> reviewed() {
        return review;
    }

    /** Numbers of the groups to check now, a bounded number. */
    public List<Long> due() {
        if (ledger.wakeMillis() > ledger.nowMillis()) {
            return List.of();
        }
        List<Long> numbers = new ArrayList<>();
        long[] floor = {Long.MAX_VALUE};
        int limit = ledger.cleanup().limit();
        long from = review.isPresent() ? 0 : ledger.wakeMillis();
        tx.scan(TenantTables.WAKES, key(from, 0), key(Long.MAX_VALUE, -1L), (key, emptyRow) -> {
            if (key.dueMillis() > ledger.nowMillis() || numbers.size() == limit) {
                floor[0] = key.dueMillis();
                return false;
            }
            numbers.add(key.number());
            return true;
        });
        if (review.isPresent()) {
            numbers.addAll(next(review.get(), limit));
            floor[0] = review.isPresent() ? 0 : floor[0];
        }
        ledger.setWakeMillis(floor[0]);
        ledger.cleanup().spend(numbers.size());
        return numbers;
    }

    private List<Long> next(GroupReview from, int limit) {
        List<Long> numbers = new ArrayList<>();
        List<GroupReview> next = new ArrayList<>();
        tx.scan(TenantTables.WAKES, key(from.dueMillis(), from.number()), key(Long.MAX_VALUE, -1L), (key, emptyRow) -> {
            if (numbers.size() == limit) {
                next.add(new GroupReview(key.dueMillis(), key.number()));
                return false;
            }
            numbers.add(key.number());
            return true;
        });
        review = next.stream().findFirst();
        return numbers;
    }

    private Keys.Due key(long millis, long number) {
        return new Keys.Due(ledger.queue(), millis, number);
    }
}
