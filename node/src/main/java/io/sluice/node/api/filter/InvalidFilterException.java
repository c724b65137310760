package io.sluice.node.api.filter;

/** A filter policy is malformed or too large. The message is the reason in AWS's words. */
public final class InvalidFilterException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidFilterException(String reason) {
        super(reason, null, false, false);
    }

    static InvalidFilterException of(String reason) {
        return new InvalidFilterException("FilterPolicy: " + reason);
    }
}
