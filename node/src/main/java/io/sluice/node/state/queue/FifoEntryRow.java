package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.ReceiveFailure;

/**
 * State of a message in a FIFO queue.
 *
 * @param group number of its message group
 * @param sentMillis log time of its send; the queue's delay starts here
 * @param leases number of receives, which is also the number of the newest lease
 * @param firstReceivedMillis 0 if never received
 * @param lastReceivedMillis 0 if never received
 * @param dueMillis log time at which its lease or its wait ends; otherwise 0
 * @param next sequence of the next message of the group if that was added while this one was {@link State#FRESH};
 *     otherwise 0
 * @param previous sequence of the preceding {@link State#FRESH} message of the group; undefined for the first one and
 *     in other states
 * @param history own expiry time, current consumer and failed receives
 */
public record FifoEntryRow(
        State state,
        long group,
        long sentMillis,
        long leases,
        long firstReceivedMillis,
        long lastReceivedMillis,
        long dueMillis,
        long next,
        long previous,
        @Proto(value = "life", absent = "PLAIN") MessageHistory history) {
    /** Message without history. */
    public FifoEntryRow(
            State state,
            long group,
            long sentMillis,
            long leases,
            long firstReceivedMillis,
            long lastReceivedMillis,
            long dueMillis,
            long next) {
        this(
                state,
                group,
                sentMillis,
                leases,
                firstReceivedMillis,
                lastReceivedMillis,
                dueMillis,
                next,
                0,
                MessageHistory.PLAIN);
    }

    /** Delivery state. The numbers are written to disk and never change. */
    public enum State {
        /** Not yet visible. */
        DELAYED(1),
        /** In flight. */
        LEASED(2),
        /** Visible again after a receive. */
        RETURNED(3),
        /** Visible and never received. */
        FRESH(4),
        /** Waits for a retry. It holds up its message group like a leased one, but no consumer has it. */
        WAITING(5);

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
            throw new IllegalStateException("no state of a FIFO message has the number " + number);
        }
    }

    /** Copy in another state; the due time is 0 unless it is leased or waits. */
    public FifoEntryRow in(State newState, long newDueMillis) {
        return in(newState, newDueMillis, history);
    }

    /** Copy in another state with another history; the due time is 0 unless it is leased or waits. */
    public FifoEntryRow in(State newState, long newDueMillis, MessageHistory newHistory) {
        return new FifoEntryRow(
                newState,
                group,
                sentMillis,
                leases,
                firstReceivedMillis,
                lastReceivedMillis,
                newDueMillis,
                next,
                previous,
                newHistory);
    }

    /** Copy for a message that enters a group anew and keeps its receive count. */
    public FifoEntryRow entered(State newState, long newGroup, long newSentMillis) {
        return new FifoEntryRow(
                newState, newGroup, newSentMillis, leases, firstReceivedMillis, lastReceivedMillis, 0, 0, 0, history);
    }

    /** Copy with other neighbours in the group's list of {@link State#FRESH} messages; 0 for none. */
    public FifoEntryRow between(long newPrevious, long newNext) {
        return new FifoEntryRow(
                state,
                group,
                sentMillis,
                leases,
                firstReceivedMillis,
                lastReceivedMillis,
                dueMillis,
                newNext,
                newPrevious,
                history);
    }

    /** Copy with one more receive. */
    public FifoEntryRow received(long nowMillis, long newDueMillis, String consumer) {
        long first = leases == 0 ? nowMillis : firstReceivedMillis;
        return new FifoEntryRow(
                State.LEASED,
                group,
                sentMillis,
                leases + 1,
                first,
                nowMillis,
                newDueMillis,
                next,
                previous,
                history.heldBy(consumer));
    }

    /** The receive count: the leases without those that were returned unseen. */
    public long receives() {
        return history.receives(leases);
    }

    /** Describes the current receive as failed. */
    public ReceiveFailure failedAt(long nowMillis, String reason) {
        return new ReceiveFailure(receives(), lastReceivedMillis, nowMillis, history.holder(), reason);
    }

    /** Whether this lease holds the message now: it has not ended, and there is no newer one. */
    public boolean isLeased(long lease, long nowMillis) {
        return state == State.LEASED && leases == lease && dueMillis > nowMillis;
    }
}
