package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.ReceiveFailure;

/**
 * State of a message in a standard queue. Messages between the cursor and the next sequence of {@link QueueStateRow},
 * which were never received, have none.
 *
 * @param leases number of receives, which is also the number of the newest lease
 * @param dueMillis log time at which the lease or the delay ends; undefined if returned
 * @param returnNumber position among the returned messages; 0 if not returned
 * @param history own expiry time, current consumer and failed receives
 * @param rank tenant and priority
 * @param arrivalMillis its time in {@link QueueTables#ARRIVALS}, so that a deletion need not read its payload; 0 if it
 *     is not there, or arrived in an earlier format
 */
public record MessageStateRow(
        State state,
        long leases,
        long firstReceivedMillis,
        long lastReceivedMillis,
        long dueMillis,
        long returnNumber,
        @Proto(value = "life", absent = "PLAIN") MessageHistory history,
        @Proto(inline = true) Rank rank,
        long arrivalMillis) {
    /** Message that was sent to this queue. */
    public MessageStateRow(
            State state,
            long leases,
            long firstReceivedMillis,
            long lastReceivedMillis,
            long dueMillis,
            long returnNumber,
            MessageHistory history,
            Rank rank) {
        this(state, leases, firstReceivedMillis, lastReceivedMillis, dueMillis, returnNumber, history, rank, 0);
    }

    /** Message without a tenant and with the default priority. */
    public MessageStateRow(
            State state,
            long leases,
            long firstReceivedMillis,
            long lastReceivedMillis,
            long dueMillis,
            long returnNumber,
            MessageHistory history) {
        this(state, leases, firstReceivedMillis, lastReceivedMillis, dueMillis, returnNumber, history, Rank.PLAIN);
    }

    /** Message that also has no history. */
    public MessageStateRow(
            State state,
            long leases,
            long firstReceivedMillis,
            long lastReceivedMillis,
            long dueMillis,
            long returnNumber) {
        this(state, leases, firstReceivedMillis, lastReceivedMillis, dueMillis, returnNumber, MessageHistory.PLAIN);
    }

    /** Message that is leased or delayed. */
    public MessageStateRow(
            State state, long leases, long firstReceivedMillis, long lastReceivedMillis, long dueMillis) {
        this(state, leases, firstReceivedMillis, lastReceivedMillis, dueMillis, 0);
    }

    /** Copy with another end of the lease. */
    public MessageStateRow leasedUntil(long newDueMillis, MessageHistory newHistory) {
        return new MessageStateRow(
                State.LEASED,
                leases,
                firstReceivedMillis,
                lastReceivedMillis,
                newDueMillis,
                0,
                newHistory,
                rank,
                arrivalMillis);
    }

    /** Copy that waits for its next delivery. */
    public MessageStateRow delayedUntil(long newDueMillis, MessageHistory newHistory) {
        return new MessageStateRow(
                State.DELAYED,
                leases,
                firstReceivedMillis,
                lastReceivedMillis,
                newDueMillis,
                0,
                newHistory,
                rank,
                arrivalMillis);
    }

    /** Copy that is visible again. */
    public MessageStateRow returned(long newReturnNumber, MessageHistory newHistory) {
        return new MessageStateRow(
                State.RETURNED,
                leases,
                firstReceivedMillis,
                lastReceivedMillis,
                0,
                newReturnNumber,
                newHistory,
                rank,
                arrivalMillis);
    }

    /** The receive count: the leases without those that were returned unseen. */
    public long receives() {
        return history.receives(leases);
    }

    /** Describes the current receive as failed. */
    public ReceiveFailure failedAt(long nowMillis, String reason) {
        return new ReceiveFailure(receives(), lastReceivedMillis, nowMillis, history.holder(), reason);
    }

    /** Why the message has this row. The numbers are written to disk and never change. */
    public enum State {
        /** Not yet visible. */
        DELAYED(1),
        /** In flight. */
        LEASED(2),
        /** Visible, usually again after a lease or a delay. */
        RETURNED(3);

        private final int number;

        State(int number) {
            this.number = number;
        }

        int number() {
            return number;
        }

        static State of(int number) {
            for (State state : values()) {
                if (state.number == number) {
                    return state;
                }
            }
            throw new IllegalStateException("no held state has the number " + number);
        }
    }

    /** Whether this lease holds the message now: it has not ended, and there is no newer one. */
    public boolean isLeased(long lease, long nowMillis) {
        return state == State.LEASED && leases == lease && dueMillis > nowMillis;
    }
}
