package io.sluice.node.raft.api;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time in which a node with TLS also talks to members without it, so that a cluster can get TLS one node at a time.
 * It begins closed. While it is closed, no connection without TLS exists. Thread-safe.
 */
public final class PlaintextWindow {
    /** Longer than the pause before a connection is tried again, and shorter than the restart of a node. */
    private static final long ANSWER_VALID_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LongSupplier nanoClock;
    private final Map<InetSocketAddress, Long> answeredNanos = new ConcurrentHashMap<>();
    private final Set<Channel> connections = new HashSet<>();
    private boolean open;

    public PlaintextWindow(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    public synchronized boolean isOpen() {
        return open;
    }

    public synchronized void open() {
        open = true;
    }

    /** Also ends all connections without TLS. */
    public synchronized void close() {
        open = false;
        answeredNanos.clear();
        for (Channel connection : Set.copyOf(connections)) {
            var unused = connection.close();
        }
    }

    /** Whether the connection may go without TLS. It then ends when the window closes. */
    public synchronized boolean admit(Channel connection) {
        if (open) {
            connections.add(connection);
            var unused = connection.closeFuture().addListener(closed -> forget(connection));
        }
        return open;
    }

    private synchronized void forget(Channel connection) {
        connections.remove(connection);
    }

    /** Notes that a member has answered the start of a TLS handshake in plaintext. */
    public void answeredInPlaintext(InetSocketAddress member) {
        answeredNanos.put(member, nanoClock.getAsLong());
    }

    /** Whether the member has just shown that it has no TLS. Later it gets a handshake again: it may be upgraded. */
    public boolean lacksTls(InetSocketAddress member) {
        Long answered = answeredNanos.get(member);
        return answered != null && nanoClock.getAsLong() - answered < ANSWER_VALID_NANOS;
    }
}
