package io.sluice.node.machine.queue.fifo;

import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.FifoGroupRow;

/** State of one message group during one command. */
final class FifoGroup {
    final long number;
    final String name;
    final FifoGroupMessages returned;
    final FifoGroupMessages leased;

    /** Whether a returned message waits for earlier fresh ones. Only one that a move took from among them has any. */
    private final boolean freshMayBeFirst;

    long delayed;
    long fresh;
    long firstFresh;
    long lastFresh;
    /** Position in the order of ready groups; 0 when it has none. */
    long ready;
    /** Log time at which it was parked; 0 when it is not parked. */
    long parkedMillis;
    /** Whether the stored list of parked groups contains it. */
    boolean listed;
    /**
     * Message whose receives count anew since the group was resumed, and its receives at that time; 0 when there is
     * none.
     */
    long forgiven;

    long forgivenLeases;
    /** Log time in microseconds up to which its rate is used up. */
    long paidMicros;
    /** Log time at which its limits are checked again; 0 if they need not be. */
    long wakeMillis;
    /** Whether its limits allow another message. */
    boolean open = true;
    /** Its messages that the queue counts as throttled. */
    long throttled;
    /** Its share of the messages that the queue reports as available. */
    long offered;

    private FifoGroup(long number, String name, FifoGroupMessages returned, FifoGroupMessages leased, int format) {
        this.number = number;
        this.name = name;
        this.returned = returned;
        this.leased = leased;
        this.freshMayBeFirst = format >= Format.FIFO_MOVES_BY_POSITION;
    }

    /** A group that has no row, because it has had no message, or none for a while. */
    static FifoGroup begun(long number, String name, int format) {
        return new FifoGroup(number, name, FifoGroupMessages.empty(), FifoGroupMessages.empty(), format);
    }

    static FifoGroup of(long number, FifoGroupRow row, int format) {
        FifoGroup group = new FifoGroup(
                number,
                row.name(),
                new FifoGroupMessages(row.returned(), row.firstReturned()),
                new FifoGroupMessages(row.leased(), row.firstLeased()),
                format);
        group.delayed = row.delayed();
        group.fresh = row.fresh();
        group.firstFresh = row.firstFresh();
        group.lastFresh = row.lastFresh();
        group.ready = row.ready();
        group.parkedMillis = row.parkedMillis();
        group.listed = group.parkedMillis != 0;
        group.forgiven = row.forgiven();
        group.forgivenLeases = row.forgivenLeases();
        group.paidMicros = row.paidMicros();
        group.wakeMillis = row.wakeMillis();
        group.open = row.wakeMillis() == 0;
        group.throttled = group.throttled();
        group.offered = group.offer();
        return group;
    }

    FifoGroupRow row() {
        return new FifoGroupRow(
                name,
                delayed,
                fresh,
                firstFresh,
                lastFresh,
                returned.count(),
                returned.floor(),
                leased.count(),
                leased.floor(),
                ready,
                parkedMillis,
                forgiven,
                forgivenLeases,
                paidMicros,
                wakeMillis);
    }

    FifoGroupMessages line(FifoEntryRow.State state) {
        return switch (state) {
            case RETURNED -> returned;
            case LEASED, WAITING -> leased;
            case DELAYED, FRESH -> throw new IllegalStateException("such messages have no line: " + state);
        };
    }

    boolean isEmpty() {
        return delayed == 0 && fresh == 0 && returned.isEmpty() && leased.isEmpty();
    }

    /**
     * Whether a message can be delivered: one is visible, no earlier one of the group is in flight, and the group is
     * neither parked nor at a limit.
     */
    boolean isReady() {
        return open && waits();
    }

    /** Like {@link #isReady}, but regardless of the group's limits. */
    boolean waits() {
        return parkedMillis == 0
                && (leased.isEmpty()
                        ? fresh > 0 || !returned.isEmpty()
                        : !returned.isEmpty() && returned.floor() < leased.floor());
    }

    /** Visible messages that the group's limits hold back. */
    long throttled() {
        return wakeMillis == 0 ? 0 : fresh + returned.count();
    }

    /**
     * The first message that is not delayed; 0 when there is none. The positions of the first returned and leased
     * messages must be exact.
     */
    long first() {
        long received = Math.min(returned.floor(), leased.floor());
        return received == Long.MAX_VALUE ? firstFresh : Math.min(received, freshFloor());
    }

    /** The first message of a ready group. */
    long head() {
        return returned.isEmpty() ? firstFresh : Math.min(returned.floor(), freshFloor());
    }

    /** Returned messages from this sequence on wait for a fresh one. */
    long freshFloor() {
        return freshMayBeFirst && fresh > 0 ? firstFresh : Long.MAX_VALUE;
    }

    /** How many messages can be delivered at least, up to those of one receive. */
    long offer() {
        if (!isReady()) {
            return 0;
        }
        return leased.isEmpty() ? Math.min(Limits.FIFO_OFFER_MAX, fresh + returned.count()) : 1;
    }
}
