package io.sluice.node.machine.work;

import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;

/**
 * How much overdue work the commands of one entry may still do: expiring messages, ending leases, running schedules,
 * moving dead letters. A rule asks for its {@link #limit}, and then reports what it {@link #spend spent}. What it
 * leaves stays due, so the leader proposes it again.
 *
 * <p>The first commands of an entry get full limits. Later ones get small ones, so that a queue with little to do is
 * not held up by another queue's backlog.
 *
 * <p>The budget is part of the replicated rules: changing a number here, or what a rule spends, takes a new format.
 * That is why it counts what rules report and not the measured {@link Work}, which any refactoring may change.
 */
public final class CleanupBudget {
    /** Items, such as messages or ids, that an entry processes before the limits become small. */
    private static final int ITEMS_AT_FULL_LIMIT = 4_000;

    private static final int SMALL_LIMIT = 10;

    /** Items after which an entry starts no further sweep, and copies or reads no further payload for overdue work. */
    private static final int ITEMS_MAX = 8_000;

    /** So many bytes of payload count as one item. */
    private static final int BYTES_PER_ITEM = 4 << 10;

    /** False in earlier formats, where each command has the limits of its rules whatever the others did. */
    private final boolean shared;

    private long spentItems;

    public CleanupBudget(int format) {
        this.shared = format >= Format.BOUNDED_ENTRIES;
    }

    /** Items that a rule may process now: its own limit or less, and at least one. */
    public int limit(int ruleLimit) {
        return shared ? (int) Math.min(ruleLimit, Math.max(SMALL_LIMIT, ITEMS_AT_FULL_LIMIT - spentItems)) : ruleLimit;
    }

    /** The limit of a rule that has none of its own. */
    public int limit() {
        return limit(Limits.SETTLED_PER_ENTRY_MAX);
    }

    public void spend(long items) {
        spentItems += items;
    }

    /** Spends one item whose payload was read or copied. */
    public void spendPayload(long bytes) {
        spend(1 + bytes / BYTES_PER_ITEM);
    }

    /** Whether work that can be large even for one item must wait for the next entry. */
    public boolean isExhausted() {
        return shared && spentItems >= ITEMS_MAX;
    }

    /** Whether the format bounds work that earlier ones left unbounded. */
    public boolean isShared() {
        return shared;
    }
}
