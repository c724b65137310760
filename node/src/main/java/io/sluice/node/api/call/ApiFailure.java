package io.sluice.node.api.call;

import java.util.concurrent.CompletableFuture;

/** Carries an {@link ApiError} through a future. It has no stack trace, because it is a response and not a bug. */
public class ApiFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ApiError error;

    public ApiFailure(ApiError error) {
        super(error.text(), null, false, false);
        this.error = error;
    }

    public ApiFailure(ErrorShape shape, String text) {
        this(new ApiError(shape, text));
    }

    public ApiError error() {
        return error;
    }

    /** A future that has failed with this error. */
    public static <T> CompletableFuture<T> future(ApiError error) {
        return CompletableFuture.failedFuture(new ApiFailure(error));
    }
}
