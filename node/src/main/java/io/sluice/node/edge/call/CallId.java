package io.sluice.node.edge.call;

import io.sluice.node.model.RequestId;

/**
 * Identity of one logical call, equal on all its retries. A call that needs several commands derives a request id for
 * each, so those are equal on all retries too.
 */
public record CallId(long client, long call, long fingerprint, boolean generated) {
    /** Maximum number of commands of one call. */
    static final int STEPS_MAX = 8;

    /** Odd, so that different parts have different multiples. */
    private static final long PART_MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** Of a call whose content is not known; see {@link RequestId}. */
    public CallId(long client, long call) {
        this(client, call, 0, false);
    }

    /** Request id of the call's nth command, counted from 0. */
    public RequestId step(int step) {
        return new RequestId(client, call | (step & (STEPS_MAX - 1)), fingerprint, generated);
    }

    /** Request id of a call with a single command. */
    public RequestId only() {
        return step(0);
    }

    /** The id of one part of a call that is split into any number of commands. */
    public RequestId part(long part) {
        return new RequestId(client ^ (part * PART_MULTIPLIER), call, fingerprint, generated);
    }

    /** A number for a part of this call, the same in each retry and never 0. */
    public long number(long part) {
        return ((client ^ (part * PART_MULTIPLIER)) * PART_MULTIPLIER + call) | 1;
    }
}
