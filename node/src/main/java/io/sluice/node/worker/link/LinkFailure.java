package io.sluice.node.worker.link;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Failures;

/** A call of either end of a link has failed as a whole. */
final class LinkFailure extends RuntimeException {
    /** The link cannot work until somebody changes it or its queues. */
    static final String MISCONFIGURED = "Misconfigured";

    /** The server has answered a batch of receipts, and has failed some of them. */
    static final String ENTRY_FAILED = "EntryFailed";

    private static final long serialVersionUID = 1L;

    private final String code;

    /** @param code SQS's name for the error; empty if there was no answer */
    LinkFailure(String code, String text) {
        super(text, null, false, false);
        this.code = code;
    }

    static LinkFailure of(Throwable thrown) {
        if (Failures.cause(thrown) instanceof LinkFailure failure) {
            return failure;
        }
        ApiError error = Failures.error(thrown);
        return new LinkFailure(error.shape().queryCode(), error.text());
    }

    String code() {
        return code;
    }

    String text() {
        return String.valueOf(getMessage());
    }
}
