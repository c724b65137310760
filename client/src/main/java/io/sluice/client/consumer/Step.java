package io.sluice.client.consumer;

import java.util.List;

/**
 * A request sent on a stream, waiting for its outcome.
 *
 * @param kind type of the request
 * @param receipts 1 to 100 receipts
 * @param sentNanos when it was sent
 */
record Step(Kind kind, List<String> receipts, long sentNanos) {

    /** Maximum number of receipts in a request, set by the protocol. */
    static final int RECEIPTS_MAX = 100;

    Step {
        receipts = List.copyOf(receipts);
    }

    enum Kind {
        ACKNOWLEDGE,
        /** Delete that sends outputs. */
        SEND,
        RELEASE,
        /** Release without the retry delay. */
        RETURN,
        /** Return of a message that no handler saw, which uses up no attempt. */
        UNSEEN,
        EXTEND
    }
}
