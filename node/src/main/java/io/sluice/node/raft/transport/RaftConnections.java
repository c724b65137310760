package io.sluice.node.raft.transport;

import io.sluice.node.model.PeerId;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftPeers;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's connections to the others, and the one timer of its heartbeats. A call opens its connection if there is
 * none. Thread-safe.
 */
public final class RaftConnections implements AutoCloseable {
    private static final long TICK_MILLIS_MAX = 500;
    private static final Logger LOG = LoggerFactory.getLogger(RaftConnections.class);

    private final RaftConfig config;
    private final TransportThreads threads;
    private final Optional<PeerHandshakes> tls;
    private final long ticksPerHeartbeat;
    private final long tickMillis;
    private final Map<Key, RaftConnection> connections = new ConcurrentHashMap<>();
    private final Map<PeerId, SendWindow> windows = new ConcurrentHashMap<>();
    private final Map<Runnable, Long> ticksByTask = new ConcurrentHashMap<>();
    private final AtomicBoolean ticking = new AtomicBoolean();
    private volatile long ticks;
    private volatile boolean closed;

    private record Key(PeerId peer, Traffic traffic) {}

    public RaftConnections(RaftConfig config, TransportThreads threads) {
        this.config = config;
        this.threads = threads;
        this.tls = config.tls().map(PeerHandshakes::new);
        long heartbeatMillis = Math.max(1, config.electionMin().toMillis() / 2);
        this.ticksPerHeartbeat = (heartbeatMillis + TICK_MILLIS_MAX - 1) / TICK_MILLIS_MAX;
        this.tickMillis = heartbeatMillis / ticksPerHeartbeat;
    }

    public TransportThreads threads() {
        return threads;
    }

    /**
     * Does not block. The result completes within {@link RaftConnection#CALL_MILLIS}, on a thread that must not block.
     */
    public <Q extends MessageLite, R extends MessageLite> CompletableFuture<R> call(
            PeerId peer, Traffic traffic, Method<Q, R> method, Q request) {
        return call(new Key(peer, traffic), method, request, null);
    }

    /** A tablet's share of the line to a node. */
    public SendWindow.Sender newSender(PeerId peer) {
        return window(peer).newSender();
    }

    /** Like {@link #call}, but the time counts from the arrival of the entries. Ends the turn with the call. */
    public CompletableFuture<AppendEntriesReplyProto> append(
            PeerId peer, AppendEntriesRequestProto request, SendWindow.Turn turn) {
        CompletableFuture<AppendEntriesReplyProto> reply =
                call(new Key(peer, Traffic.ENTRIES), Method.APPEND, request, turn);
        var unused = reply.whenComplete((answer, thrown) -> turn.end());
        return reply;
    }

    private <Q extends MessageLite, R extends MessageLite> CompletableFuture<R> call(
            Key key, Method<Q, R> method, Q request, SendWindow.@Nullable Turn turn) {
        RaftConnection connection = connections.get(key);
        if (connection == null || connection.isClosed()) {
            connection =
                    connections.compute(key, (same, known) -> known == null || known.isClosed() ? open(key) : known);
        }
        return connection == null
                ? CompletableFuture.failedFuture(new IOException(key.peer + " is not a known member"))
                : connection.call(method, request, turn);
    }

    private SendWindow window(PeerId peer) {
        return windows.computeIfAbsent(peer, unused -> new SendWindow(System::nanoTime));
    }

    /** For a repeated task: true twice in each shortest election timeout. */
    public boolean isHeartbeatDue() {
        return ticks % ticksPerHeartbeat == 0;
    }

    /** Repeats a task that does not block, at most at each tick. Its calls share packets with the heartbeats. */
    public void repeat(Runnable task, long millis) {
        ticksByTask.put(task, Math.max(1, Math.round((double) millis / tickMillis)));
        startTicks();
    }

    public void remove(Runnable task) {
        ticksByTask.remove(task);
    }

    private @Nullable RaftConnection open(Key key) {
        startTicks();
        LongConsumer connected = key.traffic == Traffic.ENTRIES ? window(key.peer)::connected : nanos -> {};
        return config.peers()
                .get()
                .address(key.peer)
                .filter(address -> !closed)
                .map(address -> new Route(key.peer, address, key.traffic, threads.loop(key.traffic), tls))
                .map(route -> new RaftConnection(route, tickMillis, threads.blocking(), connected))
                .orElse(null);
    }

    private void startTicks() {
        if (ticking.compareAndSet(false, true)) {
            threads.schedule(tickMillis, this::tick);
        }
    }

    private void tick() {
        long count = ticks + 1;
        ticks = count;
        threads.schedule(tickMillis, this::tick);
        RaftPeers peers = config.peers().get();
        connections.values().removeIf(RaftConnection::isClosed);
        connections.forEach((key, connection) -> {
            if (peers.address(key.peer).equals(Optional.of(connection.route().address()))) {
                connection.tick();
            } else {
                connection.close("the member has moved or left");
            }
        });
        ticksByTask.forEach((task, period) -> {
            if (count % period == 0) {
                run(task);
            }
        });
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.warn("a task of the heartbeat timer failed", e);
        }
    }

    @Override
    public void close() {
        closed = true;
        connections.values().forEach(connection -> connection.close("the node is stopping"));
    }
}
