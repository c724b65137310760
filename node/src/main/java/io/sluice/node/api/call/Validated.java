package io.sluice.node.api.call;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The result of validating user input: a value or an error. */
public sealed interface Validated<T> {
    /** Valid input. */
    record Good<T>(T value) implements Validated<T> {
        @Override
        public <R> R match(Function<? super T, R> good, Function<ApiError, R> bad) {
            return good.apply(value);
        }
    }

    /** Invalid input. */
    record Bad<T>(ApiError error) implements Validated<T> {
        @Override
        public <R> R match(Function<? super T, R> good, Function<ApiError, R> bad) {
            return bad.apply(error);
        }
    }

    static <T> Validated<T> good(T value) {
        return new Good<>(value);
    }

    static <T> Validated<T> bad(ApiError error) {
        return new Bad<>(error);
    }

    /** Applies the function for the result's case. */
    <R> R match(Function<? super T, R> good, Function<ApiError, R> bad);

    /** Continues with the value, or returns a future that has failed with the error. */
    default <R> CompletableFuture<R> compose(Function<? super T, CompletableFuture<R>> next) {
        return match(next, ApiFailure::future);
    }

    /** Validates the value further; an error stays as it is. */
    default <R> Validated<R> then(Function<? super T, Validated<R>> next) {
        return match(next, Validated::bad);
    }

    /** The value, or throws the error as an {@link ApiFailure}. */
    default T orThrow() {
        return match(value -> value, error -> {
            throw new ApiFailure(error);
        });
    }
}
