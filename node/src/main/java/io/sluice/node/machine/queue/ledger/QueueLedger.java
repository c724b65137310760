package io.sluice.node.machine.queue.ledger;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.KeptKeys;
import io.sluice.node.machine.work.CleanupBudget;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.DeliverySettings;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.ArrivalsCount;
import io.sluice.node.state.queue.LifetimesCount;
import io.sluice.node.state.queue.QueueSettingsRow;
import io.sluice.node.state.queue.QueueStateRow;
import io.sluice.node.state.queue.QueueStateRow.Spans;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.TenantsCount;
import io.sluice.node.state.sendkey.KeysCount;
import io.sluice.node.state.tablet.TabletTables;
import java.util.Optional;
import java.util.function.Supplier;

/** One queue during one command: its settings, and its counters and cursors, which the command changes. */
public final class QueueLedger implements KeptKeys.Owner {
    /** Wake time of a group that only a change of its messages or of the limits can open. */
    static final long NEVER = Long.MAX_VALUE - 1;

    private final ResourceId queue;
    private final QueueSettings settings;
    /** How long traces are kept; 0 if the queue keeps none. */
    private final long traceMillis;
    /** Log time of the command; 0 if the ledger is only read. */
    private final long nowMillis;

    private final Downtimes downtimes;
    private final CleanupBudget cleanup;
    private final StoredMessages stored;

    private long nextSequence;
    private long nextDelayed;
    private long cursor;
    private long returned;
    private long leased;
    private long waiting;
    private long delayed;
    private long purgedMillis;
    private long dueFloorMillis;
    private long receives;
    private Spans prompt;
    private Spans late;
    private long nextReturn;
    private long returnFloor;
    private long arrivalsNext;
    private long arrivalsCount;
    private long arrivalsFloorMillis;
    private DeliverySettings delivery;
    private KeysCount keys;
    private LifetimesCount lifetimes;
    /** Visible messages in tenant and priority backlogs, and those among them whose tenant is throttled. */
    private long backlogged;

    private long throttled;
    /** Log time before which no throttled message group opens by time. */
    private long wakeMillis;

    private Optional<TenantCache> tenants = Optional.empty();

    private QueueLedger(
            ResourceId queue,
            QueueSettings settings,
            QueueStateRow row,
            long nowMillis,
            Downtimes downtimes,
            int format,
            CleanupBudget cleanup) {
        this.stored = new StoredMessages(queue, row.size(), format);
        this.cleanup = cleanup;
        this.queue = queue;
        this.settings = settings;
        this.nowMillis = nowMillis;
        this.downtimes = downtimes;
        traceMillis = settings.traceMillis();
        nextSequence = row.nextSequence();
        nextDelayed = row.nextDelayed();
        cursor = row.cursor();
        returned = row.returned();
        leased = row.leased();
        waiting = row.waiting();
        delayed = row.delayed();
        purgedMillis = row.purgedMillis();
        dueFloorMillis = row.dueFloorMillis();
        receives = row.receives();
        prompt = row.prompt();
        late = row.late();
        nextReturn = row.nextReturn();
        returnFloor = row.returnFloor();
        arrivalsNext = row.arrivals().next();
        arrivalsCount = row.arrivals().count();
        arrivalsFloorMillis = row.arrivals().floorMillis();
        delivery = row.delivery();
        keys = row.keys();
        lifetimes = row.lifetimes();
        backlogged = row.tenants().visible();
        throttled = row.tenants().throttled();
        wakeMillis = row.tenants().wakeMillis();
    }

    /** The ledger of a queue for changes, if this tablet has the queue. */
    public static Optional<QueueLedger> of(ApplyContext context, ResourceId queue) {
        return of(
                context.tx(),
                queue,
                context.nowMillis(),
                context.downtimes(),
                context.moment().format(),
                context.cleanup());
    }

    /** The ledger of a queue for reading only, if this tablet has the queue. */
    public static Optional<QueueLedger> of(View view, ResourceId queue) {
        return of(view, queue, 0, TabletTables.downtimes(view), Format.NEWEST, new CleanupBudget(Format.NEWEST));
    }

    private static Optional<QueueLedger> of(
            View view, ResourceId queue, long nowMillis, Downtimes downtimes, int format, CleanupBudget cleanup) {
        Keys.OfResource key = new Keys.OfResource(queue);
        Optional<QueueSettingsRow> settings = view.get(QueueTables.SETTINGS, key);
        if (settings.isEmpty()) {
            return Optional.empty();
        }
        QueueStateRow state = view.get(QueueTables.STATES, key).orElse(QueueStateRow.EMPTY);
        return Optional.of(new QueueLedger(
                queue, new QueueSettings(settings.get()), state, nowMillis, downtimes, format, cleanup));
    }

    /** The rows of tenants that a command has changed and not written yet. */
    public interface TenantCache {
        /** Writes the changes so far, and updates the ledger's counters. */
        void save();

        /** Writes everything at the end of the command. */
        void close();
    }

    /** The tenant cache of this command, opened at its first use. */
    public <C extends TenantCache> C tenants(Class<C> type, Supplier<C> open) {
        TenantCache known = tenants.orElseGet(open);
        tenants = Optional.of(known);
        return type.cast(known);
    }

    /** Resets the counters after the rows of all messages and tenants were deleted. */
    public void purged() {
        tenants = Optional.empty();
        backlogged = 0;
        throttled = 0;
        wakeMillis = Long.MAX_VALUE;
        cursor = nextSequence;
        returned = 0;
        leased = 0;
        waiting = 0;
        delayed = 0;
        returnFloor = nextReturn;
        dueFloorMillis = Long.MAX_VALUE;
        prompt = Spans.NONE;
        late = Spans.NONE;
        arrivalsCount = 0;
        arrivalsFloorMillis = Long.MAX_VALUE;
        purgedMillis = nowMillis;
    }

    /** Writes the changes of this command to tenants so far, and updates the counters. */
    public void saveTenants() {
        tenants.ifPresent(TenantCache::save);
    }

    /** What holds back the messages of a queue that is at its in-flight limit. */
    public ThrottleReason withheldAtLimit() {
        saveTenants();
        return ThrottleReason.ofQueue(available(), throttled > 0, 0);
    }

    /** Visible messages, without those that are due and not yet processed. */
    public long visible() {
        return nextSequence - cursor + returned + backlogged;
    }

    /** Visible messages that no limit of a tenant holds back. */
    public long available() {
        return visible() - throttled;
    }

    /** What the limits set by the queue's owner allow at a log time. */
    public DeliveryQuota allowance(long nowMillis) {
        return DeliveryQuota.of(delivery, withConsumers(), nowMillis);
    }

    /** Visible messages that the owner's limits hold back, without those that are due and not yet processed. */
    public long withheld(long atMillis) {
        return allowance(atMillis).messages() == 0 ? visible() : throttled;
    }

    /** Log time before which no throttled message group opens by time; {@link Long#MAX_VALUE} when none will. */
    public long openMillis() {
        return wakeMillis >= NEVER ? Long.MAX_VALUE : wakeMillis;
    }

    /** Log time before which no message and no idempotency key is due for removal. */
    public long expiryMillis() {
        long keysMillis = keys.count() == 0 ? Long.MAX_VALUE : keys.floorMillis() + Limits.KEY_FORGET_LATE_MILLIS;
        return Math.min(spansMillis(), downtimes.logMillis(Math.min(keysMillis, lifetimes.floorMillis())));
    }

    /** Log time before which no message reaches the end of the queue's retention. */
    private long spansMillis() {
        long sent = Math.min(
                prompt.first() == 0 ? Long.MAX_VALUE : prompt.firstMillis(),
                late.first() == 0 ? Long.MAX_VALUE : late.firstMillis());
        long first = Math.min(sent, arrivalsFloorMillis);
        return first == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : downtimes.after(first, Limits.EXPIRY_SPAN_MILLIS + settings.retentionMillis());
    }

    public void store(Tx tx) {
        tenants.ifPresent(TenantCache::close);
        stored.save(tx);
        tx.put(
                QueueTables.STATES,
                new Keys.OfResource(queue),
                new QueueStateRow(
                        nextSequence,
                        nextDelayed,
                        cursor,
                        returned,
                        leased,
                        delayed,
                        purgedMillis,
                        dueFloorMillis,
                        receives,
                        prompt,
                        late,
                        nextReturn,
                        returnFloor,
                        new ArrivalsCount(arrivalsNext, arrivalsCount, arrivalsFloorMillis),
                        delivery,
                        keys,
                        lifetimes,
                        new TenantsCount(backlogged, throttled, wakeMillis),
                        stored.size(),
                        waiting));
    }

    /** Assigns the sequence of a message that is visible at once. */
    public long takeSequence() {
        return nextSequence++;
    }

    /** Assigns the number of a message that has a state row from its start. */
    public long takeDelayedNumber() {
        return nextDelayed++;
    }

    /** Assigns the number of a message from another queue. */
    public long takeArrivalNumber() {
        return arrivalsNext++;
    }

    /** Assigns the position of a message that becomes visible again. */
    public long takeReturnNumber() {
        return nextReturn++;
    }

    /** Moves the cursor past the oldest message that was never received, and returns its sequence. */
    public long takeFresh() {
        return cursor++;
    }

    public void countReceive() {
        receives++;
    }

    public void addReturned(long change) {
        returned += change;
    }

    public void addLeased(long change) {
        leased += change;
    }

    public void addWaiting(long change) {
        waiting += change;
    }

    public void addDelayed(long change) {
        delayed += change;
    }

    public void addBacklogged(long change) {
        backlogged += change;
    }

    public void addThrottled(long change) {
        throttled += change;
    }

    /** Records the end of a new lease or delay. */
    public void dueAt(long millis) {
        dueFloorMillis = Math.min(dueFloorMillis, millis);
    }

    public void countArrival(long sentMillis) {
        arrivalsCount++;
        arrivalsFloorMillis = Math.min(arrivalsFloorMillis, sentMillis);
    }

    public void uncountArrival() {
        if (--arrivalsCount == 0) {
            arrivalsFloorMillis = Long.MAX_VALUE;
        }
    }

    public ResourceId queue() {
        return queue;
    }

    public QueueSettings settings() {
        return settings;
    }

    public long traceMillis() {
        return traceMillis;
    }

    public long nowMillis() {
        return nowMillis;
    }

    public Downtimes downtimes() {
        return downtimes;
    }

    public CleanupBudget cleanup() {
        return cleanup;
    }

    public StoredMessages stored() {
        return stored;
    }

    public long nextSequence() {
        return nextSequence;
    }

    public long nextDelayed() {
        return nextDelayed;
    }

    public void setCursor(long cursor) {
        this.cursor = cursor;
    }

    public long cursor() {
        return cursor;
    }

    public long returned() {
        return returned;
    }

    public long leased() {
        return leased;
    }

    /** The leased messages that consumers have. Only they take room under a limit of messages in flight. */
    public long withConsumers() {
        return leased - waiting;
    }

    /** The leased messages that wait for a retry. */
    public long waiting() {
        return waiting;
    }

    public long delayed() {
        return delayed;
    }

    public long purgedMillis() {
        return purgedMillis;
    }

    public void setDueFloorMillis(long dueFloorMillis) {
        this.dueFloorMillis = dueFloorMillis;
    }

    public long dueFloorMillis() {
        return dueFloorMillis;
    }

    public long receives() {
        return receives;
    }

    public void setPrompt(Spans prompt) {
        this.prompt = prompt;
    }

    public Spans prompt() {
        return prompt;
    }

    public void setLate(Spans late) {
        this.late = late;
    }

    public Spans late() {
        return late;
    }

    public long nextReturn() {
        return nextReturn;
    }

    public void setReturnFloor(long returnFloor) {
        this.returnFloor = returnFloor;
    }

    public long returnFloor() {
        return returnFloor;
    }

    public long arrivalsNext() {
        return arrivalsNext;
    }

    public long arrivalsCount() {
        return arrivalsCount;
    }

    public void setArrivalsFloorMillis(long arrivalsFloorMillis) {
        this.arrivalsFloorMillis = arrivalsFloorMillis;
    }

    public long arrivalsFloorMillis() {
        return arrivalsFloorMillis;
    }

    public void setDelivery(DeliverySettings delivery) {
        this.delivery = delivery;
    }

    public DeliverySettings delivery() {
        return delivery;
    }

    @Override
    public void setKeys(KeysCount keys) {
        this.keys = keys;
    }

    @Override
    public KeysCount keys() {
        return keys;
    }

    public void setLifetimes(LifetimesCount lifetimes) {
        this.lifetimes = lifetimes;
    }

    public LifetimesCount lifetimes() {
        return lifetimes;
    }

    public long backlogged() {
        return backlogged;
    }

    public long throttled() {
        return throttled;
    }

    void setWakeMillis(long wakeMillis) {
        this.wakeMillis = wakeMillis;
    }

    public long wakeMillis() {
        return wakeMillis;
    }
}
