package io.sluice.client.consumer;

/** Tracks the credit that the node has not used yet, which ends with its stream. Not thread-safe. */
final class CreditLedger {
    private int open;

    /** How many more messages the consumer wants over its whole life. */
    private long wanted;

    CreditLedger(long wanted) {
        this.wanted = wanted;
    }

    /** Cuts further credit to what the consumer still wants over its whole life. */
    int withinWanted(int credit) {
        return (int) Math.max(0, Math.min(credit, wanted - open));
    }

    void granted(int messages) {
        open += messages;
    }

    void received(int messages) {
        // Stay at zero if a node sends more messages than it has credit for.
        open = Math.max(0, open - messages);
        wanted -= messages;
    }

    /** A message that no handler saw does not count as one of those wanted. */
    void returnedUnseen() {
        wanted++;
    }

    void streamEnded() {
        open = 0;
    }

    int open() {
        return open;
    }
}
