package io.sluice.node.edge.queue.consume;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.node.api.access.Caller;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The open Consume streams of this node. */
public final class ConsumerStreams {
    private final ConsumeServices services;

    /** Bounded by the transport's limit of concurrent calls. */
    private final Set<ConsumerStream> open = ConcurrentHashMap.newKeySet();

    public ConsumerStreams(ConsumeServices services) {
        this.services = services;
    }

    /**
     * Opens a new stream.
     *
     * @param caller authenticates the caller; fails once the credentials are no longer valid
     */
    public StreamObserver<ConsumeRequest> open(
            Supplier<CompletableFuture<Caller>> caller, StreamObserver<ConsumeResponse> responses) {
        var out = (ServerCallStreamObserver<ConsumeResponse>) responses;
        ConsumerStream stream = new ConsumerStream(services, open::remove, caller, out);
        open.add(stream);
        stream.open();
        return stream;
    }

    /** Ends all streams because the node is shutting down. */
    public void stop() {
        for (ConsumerStream stream : open) {
            stream.stop();
        }
    }
}
