package io.sluice.node.worker.handler;

import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.leader.topic.OutboundConnections;
import io.sluice.node.worker.outbound.HandlerClient;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * What the handlers of all pipes share on this node. A pipe's further calls get only a part of the memory and of the
 * connections, so that handlers that hang leave room for the first call of every other pipe. Thread-safe.
 */
public final class HandlerCalls {
    /**
     * A request is held three times until it is written, so this is an eighth of the memory budget. First calls may
     * take twice as much.
     */
    private static final int REQUEST_SHARE = 24;

    /** A socket's buffer takes such a request whole, so it is sent whatever the larger ones hold. */
    private static final int SMALL_BYTES = 64 << 10;

    private final Supplier<HandlerClient> client;
    private final OutboundConnections connections;
    private final MemoryBudget memory;
    private final AtomicLong requestBytes = new AtomicLong();
    private final AtomicInteger calls = new AtomicInteger();

    public HandlerCalls(Supplier<HandlerClient> client, OutboundConnections connections, MemoryBudget memory) {
        this.client = client;
        this.connections = connections;
        this.memory = memory;
    }

    /** How many calls a pipe may begin that has so many running. */
    int room(int running) {
        // Pipes leave as many connections free as they use, for web hooks that are slow.
        int further = sharesHeld() < 1 ? Math.max(0, (connections.available(true) - calls.get()) / 2) : 0;
        return running == 0 ? Math.max(further, Math.min(1, connections.available(false))) : further;
    }

    /** Empty if there is no memory or connection to spare. */
    public Optional<HandlerClient.Call> post(
            String account, URI url, Map<String, String> headers, byte[] body, Duration timeout) {
        HandlerClient opened = client.get();
        int bytes = body.length;
        if ((bytes > SMALL_BYTES && sharesHeld() >= 2) || !connections.tryAcquire(false)) {
            return Optional.empty();
        }
        requestBytes.addAndGet(bytes);
        calls.incrementAndGet();
        MemoryBudget.Reservation responseMemory = memory.open(account);
        HandlerClient.Call call = opened.post(url, headers, body, timeout, responseMemory::tryGrowTo);
        var unusedWritten = call.written().thenRun(() -> requestBytes.addAndGet(-bytes));
        var unused = call.response().thenRun(() -> {
            responseMemory.close();
            calls.decrementAndGet();
            connections.release();
        });
        return Optional.of(call);
    }

    private long sharesHeld() {
        return requestBytes.get() * REQUEST_SHARE / memory.limitBytes();
    }
}
