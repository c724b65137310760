package io.sluice.client.consumer;

/**
 * Tracks credit. Invariant: {@code target = inHand + open + grantable}. When a stream ends, its open credit becomes
 * grantable again. Not thread-safe.
 */
final class CreditLedger {
    private final int target;
    private int open;

    /** How many more messages the consumer wants over its whole life. */
    private long wanted;

    CreditLedger(int target, long wanted) {
        this.target = target;
        this.wanted = wanted;
    }

    /** Returns how much credit can be granted on the open stream. */
    int grantable(int inHand) {
        return (int) Math.max(0, Math.min(target - inHand, wanted) - open);
    }

    /** Cuts further credit to what the consumer still wants over its whole life. */
    int withinWanted(int credit) {
        return (int) Math.max(0, Math.min(credit, wanted - open));
    }

    /** Whether the credit is worth a request: at least a quarter of the target, or any when the node has none left. */
    boolean worthGranting(int grantable) {
        return grantable > 0 && (grantable >= step() || open == 0);
    }

    /** A quarter of the target. */
    int step() {
        return Math.max(1, target / 4);
    }

    void granted(int messages) {
        open += messages;
    }

    void received(int messages) {
        // Stay at zero if a node sends more messages than it has credit for.
        open = Math.max(0, open - messages);
        wanted -= messages;
    }

    void streamEnded() {
        open = 0;
    }

    int open() {
        return open;
    }
}
