package io.sluice.node.cluster.peer;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Adapts unary calls between nodes to futures. */
public final class UnaryReplies {
    private UnaryReplies() {}

    public static <T> StreamObserver<T> into(CompletableFuture<T> future) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T value) {
                future.complete(value);
            }

            @Override
            public void onError(Throwable thrown) {
                future.completeExceptionally(thrown);
            }

            @Override
            public void onCompleted() {
                future.completeExceptionally(new IllegalStateException("no answer before the end"));
            }
        };
    }
}
