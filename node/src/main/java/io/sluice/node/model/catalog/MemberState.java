package io.sluice.node.model.catalog;

import io.sluice.node.model.LaterFormatException;
import java.util.Arrays;

/** How far a member is on its way into or out of the cluster. */
public enum MemberState {
    /** Votes on the catalog, and on every tablet that is placed on it. */
    ACTIVE(1),
    /** Added by an operator; no node with an empty data directory has answered at its address yet. */
    EXPECTED(2),
    /** Copies the tablets, and votes on each as soon as it has caught up. */
    JOINING(3),
    /** Loses its votes, and is then forgotten. */
    LEAVING(4),
    /** Loses its votes, and is then expected again. */
    REPLACING(5),

    /** Is dead, holds no data tablet any more, and loses its vote on the catalog. */
    SUSPENDING(6),

    /** Has no vote, and joins again with its data directory when it returns. */
    SUSPENDED(7);

    private final int number;

    MemberState(int number) {
        this.number = number;
    }

    /** The number that is stored. */
    public int number() {
        return number;
    }

    public static MemberState of(int number) {
        return Arrays.stream(values())
                .filter(value -> value.number == number)
                .findFirst()
                .orElseThrow(() -> new LaterFormatException("member state " + number + " is unknown here"));
    }

    public boolean isOutgoing() {
        return this == LEAVING || this == REPLACING || this == SUSPENDING;
    }
}
