package io.sluice.node.api.call;

import io.sluice.node.raft.api.ProposeFailure;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts the exception of a failed future into the error that the caller gets. */
public final class Failures {
    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    /** The exception without the {@link CompletionException} around it. */
    public static Throwable cause(Throwable thrown) {
        Throwable cause = thrown.getCause();
        return thrown instanceof CompletionException && cause != null ? cause : thrown;
    }

    /** The error for the caller. Unexpected exceptions are logged, and their details are not revealed. */
    public static ApiError error(Throwable thrown) {
        Throwable cause = cause(thrown);
        if (cause instanceof ApiFailure failure) {
            return failure.error();
        }
        if (cause instanceof ProposeFailure failure) {
            return error(failure);
        }
        if (cause instanceof CancellationException) {
            return new ApiError(ErrorShape.SERVICE_UNAVAILABLE, "The call was cancelled.");
        }
        LOG.error("internal error while serving a call", cause);
        return new ApiError(
                ErrorShape.INTERNAL_FAILURE, "The request processing has failed because of an unknown error.");
    }

    private static ApiError error(ProposeFailure failure) {
        return switch (failure.kind()) {
            case OVERLOADED ->
                new ApiError(ErrorShape.REQUEST_THROTTLED, "Request is throttled: " + failure.getMessage());
            case DISK_FULL ->
                new ApiError(
                        ErrorShape.INSUFFICIENT_STORAGE, "There is no space for this: " + failure.getMessage() + ".");
            case NOT_LEADER, UNKNOWN, NOT_UNDERSTOOD, CUT_OFF ->
                new ApiError(ErrorShape.SERVICE_UNAVAILABLE, "Service is unavailable: " + failure.getMessage());
            case TIMED_OUT -> new ApiError(ErrorShape.REQUEST_TIMEOUT, "Request timed out: " + failure.getMessage());
        };
    }
}
