package io.sluice.node.edge.call;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** The responses of a call that has many. */
public interface EventSource<R> {
    /** Produces each event only after the future of the one before has completed. Ends when one of them fails. */
    CompletableFuture<Void> run(Function<R, CompletableFuture<Void>> send);

    /** These events, each only after a check has succeeded. */
    default EventSource<R> checkedBy(Supplier<CompletableFuture<?>> check) {
        return send -> run(event -> check.get().thenCompose(passed -> send.apply(event)));
    }
}
