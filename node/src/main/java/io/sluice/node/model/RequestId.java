package io.sluice.node.model;

/**
 * Identifies one logical call across its retries. The tablet keeps the first reply under this id.
 *
 * @param client random number that the client draws once
 * @param call sequence number of the call, or a hash of an id that the client chose
 * @param fingerprint of the request: the high half names the key with which the low half was computed; 0 if unknown
 * @param generated whether a library generated the id, so that no later call has it
 */
public record RequestId(long client, long call, long fingerprint, boolean generated) implements Comparable<RequestId> {
    /** Used for a node's own commands. Their replies are not kept, because these commands are idempotent. */
    public static final RequestId NONE = new RequestId(0, 0);

    /** Turns a random client number into another one that no client uses. */
    private static final long UNDO = 0x5DEECE66D1CE4E5BL;

    public RequestId(long client, long call) {
        this(client, call, 0, false);
    }

    /** Whether the two requests certainly differ. Fingerprints from before and after a key rotation do not tell. */
    public boolean hasOtherContentThan(RequestId other) {
        return fingerprint != other.fingerprint
                && fingerprint != 0
                && other.fingerprint != 0
                && fingerprint >>> Integer.SIZE == other.fingerprint >>> Integer.SIZE;
    }

    /**
     * The id under which a command is undone when its reply reaches nobody. A retry that gets the first reply also
     * claims this id. So only one of the two takes effect: the one that comes first in the log.
     */
    public RequestId undo() {
        return equals(NONE) ? NONE : new RequestId(client ^ UNDO, call);
    }

    @Override
    public int compareTo(RequestId other) {
        int byClient = Long.compareUnsigned(client, other.client);
        return byClient != 0 ? byClient : Long.compareUnsigned(call, other.call);
    }

    @Override
    public String toString() {
        return Long.toHexString(client) + "-" + Long.toHexString(call);
    }
}
