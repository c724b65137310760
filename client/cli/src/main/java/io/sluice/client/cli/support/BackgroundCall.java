package io.sluice.client.cli.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** A blocking call on a thread of its own, so that a verb can read or write meanwhile. */
public final class BackgroundCall<T> {
    private final CompletableFuture<T> result;

    private BackgroundCall(CompletableFuture<T> result) {
        this.result = result;
    }

    public static <T> BackgroundCall<T> start(Supplier<T> call) {
        return new BackgroundCall<>(CompletableFuture.supplyAsync(call, Thread.ofVirtual()::start));
    }

    /** Returns what the call returned, or throws what it threw. */
    public T await() {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
