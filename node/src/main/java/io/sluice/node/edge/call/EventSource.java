package io.sluice.node.edge.call;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The responses of a call that has many. */
public interface EventSource<R> {
    /** Produces each event only after the future of the one before has completed. Ends when one of them fails. */
    CompletableFuture<Void> run(Function<R, CompletableFuture<Void>> send);
}
