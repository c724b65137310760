package io.sluice.node.cluster.routing;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Combines asynchronous steps. */
public final class Futures {
    private Futures() {}

    /** Starts a step for each item at once; completes when all have ended, and fails if one has failed. */
    public static <T> CompletableFuture<Void> each(Collection<T> items, Function<T, CompletableFuture<?>> step) {
        return CompletableFuture.allOf(items.stream().map(step).toArray(CompletableFuture<?>[]::new));
    }

    /** Like {@link #each}, with the results in the order of the items. */
    public static <T, R> CompletableFuture<List<R>> map(Collection<T> items, Function<T, CompletableFuture<R>> step) {
        List<CompletableFuture<R>> started = items.stream().map(step).toList();
        return each(started, one -> one)
                .thenApply(all -> started.stream().map(CompletableFuture::join).toList());
    }

    /** Starts the step of each item after that of the previous one has succeeded. */
    public static <T> CompletableFuture<Void> inOrder(Collection<T> items, Function<T, CompletableFuture<Void>> step) {
        CompletableFuture<Void> last = CompletableFuture.allOf();
        for (T item : items) {
            last = last.thenCompose(done -> step.apply(item));
        }
        return last;
    }
}
