package io.sluice.node.edge.pipe.handler;

import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.edge.out.HandlerClient;
import io.sluice.node.leader.topic.OutboundConnections;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * What the handlers of all pipes share on this node. A pipe's further calls get only a part of the memory and of the
 * connections, so that handlers that hang leave room for the first call of every other pipe. Thread-safe.
 */
public final class HandlerCalls {
    /** A request is held three times, so this is a quarter of the memory budget. */
    private static final int REQUEST_SHARE = 12;

    private final Supplier<HandlerClient> client;
    private final OutboundConnections connections;
    private final MemoryBudget memory;
    private final AtomicLong requestBytes = new AtomicLong();

    public HandlerCalls(Supplier<HandlerClient> client, OutboundConnections connections, MemoryBudget memory) {
        this.client = client;
        this.connections = connections;
        this.memory = memory;
    }

    /** How many calls a pipe may begin that has so many running. */
    int room(int running) {
        int further = requestBytes.get() < memory.limitBytes() / REQUEST_SHARE ? connections.available(true) : 0;
        return running == 0 ? Math.max(further, Math.min(1, connections.available(false))) : further;
    }

    /** Empty if there is no connection to spare. */
    Optional<HandlerClient.Call> post(String account, URI url, RequestFormat.Request request, Duration timeout) {
        HandlerClient opened = client.get();
        if (!connections.tryAcquire(false)) {
            return Optional.empty();
        }
        requestBytes.addAndGet(request.body().length);
        MemoryBudget.Reservation responseMemory = memory.open(account);
        HandlerClient.Call call =
                opened.post(url, request.headers(), request.body(), timeout, responseMemory::tryGrowTo);
        var unused = call.response().thenRun(() -> {
            responseMemory.close();
            requestBytes.addAndGet(-request.body().length);
            connections.release();
        });
        return Optional.of(call);
    }
}
