package io.sluice.client.transport;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A node: its address, its connection, and whether it is currently avoided. Thread-safe. */
final class Endpoint {
    /** A node that has refused every call for so long is left. */
    private static final long REFUSING_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final String name;
    private final TlsProbe tlsProbe;
    private final AtomicLong reconnectedNanos = new AtomicLong(System.nanoTime() - RECONNECT_NANOS);
    private final ManagedChannel channel;
    private final Set<Runnable> held = ConcurrentHashMap.newKeySet();
    private volatile OptionalLong refusingSinceNanos = OptionalLong.empty();
    private volatile boolean hasAnswered;
    private volatile boolean doubted;
    private volatile long badUntilNanos;

    Endpoint(Address address, ManagedChannel channel) {
        this.name = address.toString();
        this.channel = channel;
        this.tlsProbe = new TlsProbe(address);
    }

    /** Returns the address, {@code host:port}. */
    String name() {
        return name;
    }

    ManagedChannel channel() {
        return channel;
    }

    TlsProbe tlsProbe() {
        return tlsProbe;
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    /** Whether it has failed since it last answered. */
    boolean hasFailed() {
        return doubted;
    }

    void answered() {
        if (doubted || !hasAnswered || refusingSinceNanos.isPresent()) {
            doubted = false;
            hasAnswered = true;
            refusingSinceNanos = OptionalLong.empty();
        }
    }

    /** Records a refusal, and tells whether the node has done nothing else for a while. */
    boolean onlyRefuses(long nowNanos) {
        long sinceNanos = refusingSinceNanos.orElse(nowNanos);
        boolean left = nowNanos - sinceNanos >= REFUSING_NANOS;
        hasAnswered = true;
        refusingSinceNanos = OptionalLong.of(sinceNanos);
        return left;
    }

    /** Makes further calls use a new connection, which a load balancer may lead to another node. */
    void reconnect(long nowNanos) {
        long lastNanos = reconnectedNanos.get();
        if (nowNanos - lastNanos >= RECONNECT_NANOS && reconnectedNanos.compareAndSet(lastNanos, nowNanos)) {
            channel.enterIdle();
        }
    }

    /** Avoids the node for a while, and ends its long polls and streams, which it may never answer. */
    void failed(long nowNanos, long badForNanos) {
        badUntilNanos = nowNanos + badForNanos;
        doubted = true;
        for (Runnable leave : List.copyOf(held)) {
            if (held.remove(leave)) {
                leave.run();
            }
        }
    }

    /** Registers a long poll or a stream; {@code leave} ends it when the node is avoided. */
    void hold(Runnable leave) {
        held.add(leave);
    }

    void letGo(Runnable leave) {
        held.remove(leave);
    }

    boolean bad(long nowNanos) {
        return doubted && nowNanos - badUntilNanos < 0;
    }

    long badUntilNanos() {
        return badUntilNanos;
    }

    /**
     * Resets the connection backoff before a call. gRPC pauses for up to two minutes between connection attempts, but a
     * node that is back must be used at once; the time for which a failed node is avoided already limits the attempts.
     */
    void prepare() {
        if (doubted && channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
    }
}
