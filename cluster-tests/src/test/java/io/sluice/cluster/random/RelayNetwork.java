package io.sluice.cluster.random;

import io.sluice.cluster.harness.NodeProcess;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Carries all connections between nodes through relays on loopback. Each node has a name and an address, both numbers;
 * its name can point to a former address for a while, as a cached DNS record does. Thread-safe.
 */
final class RelayNetwork implements AutoCloseable {
    private static final int BUFFER_BYTES = 16 << 10;

    private final List<NodeProcess> nodes;
    private final Supplier<RaftFrames> newFrames;
    private final List<Integer> occupants = new ArrayList<>();
    private List<Integer> namedOccupants;
    private final Map<Route, ServerSocket> listeners = new HashMap<>();
    private final Set<Connection> connections = new LinkedHashSet<>();
    private final Set<Direction> stalled = new HashSet<>();
    private final Set<NodeProcess> refusing = new HashSet<>();
    private final Set<NodeProcess> crashed = new HashSet<>();

    private record Route(NodeProcess caller, int address) {}

    private record Direction(NodeProcess from, NodeProcess to) {}

    RelayNetwork(List<NodeProcess> nodes, Supplier<RaftFrames> newFrames) {
        this.newFrames = newFrames;
        this.nodes = nodes;
        IntStream.range(0, nodes.size()).forEach(occupants::add);
        namedOccupants = List.copyOf(occupants);
    }

    /** The port of the relay at which a caller finds what it knows as another node's peer port. */
    synchronized int resolve(NodeProcess caller, int port) {
        NodeProcess named = nodes.stream()
                .filter(node -> node.peerPort() == port)
                .findFirst()
                .orElseThrow();
        Route route = new Route(caller, namedOccupants.indexOf(nodes.indexOf(named)));
        return listeners.computeIfAbsent(route, this::listen).getLocalPort();
    }

    /** Gives two nodes each other's addresses. Their names follow at {@link #updateNames}. */
    synchronized void tradeAddresses(NodeProcess one, NodeProcess other) {
        Collections.swap(occupants, occupants.indexOf(nodes.indexOf(one)), occupants.indexOf(nodes.indexOf(other)));
        reset(one);
        reset(other);
    }

    synchronized void updateNames() {
        namedOccupants = List.copyOf(occupants);
    }

    /** Holds back all bytes in one direction, whoever has opened the connection. */
    synchronized void stall(NodeProcess from, NodeProcess to) {
        stalled.add(new Direction(from, to));
    }

    synchronized void stallBothWays(NodeProcess node) {
        nodes.forEach(other -> {
            stall(node, other);
            stall(other, node);
        });
    }

    /** Breaks a node's connections and refuses new ones. */
    synchronized void refuse(NodeProcess node) {
        refusing.add(node);
        reset(node);
    }

    /** Like {@link #refuse}, but no healing ends it. */
    synchronized void setCrashed(NodeProcess node, boolean down) {
        if (down) {
            crashed.add(node);
            reset(node);
        } else {
            crashed.remove(node);
        }
    }

    /** Breaks a node's connections once. What was held back is lost. */
    synchronized void reset(NodeProcess node) {
        connections.stream()
                .filter(one -> one.caller == node || one.callee == node)
                .toList()
                .forEach(Connection::close);
    }

    /** Loses the responses on the Raft connections that a node has opened, until they are reset. */
    synchronized void loseRaftResponses(NodeProcess node) {
        connections.stream().filter(one -> one.raft && one.caller == node).forEach(one -> one.losesResponses = true);
    }

    /** Has one connection lose its responses for good, as after a firewall has forgotten it. */
    synchronized void loseOneConnection(int choice) {
        if (!connections.isEmpty()) {
            List.copyOf(connections).get(choice % connections.size()).losesResponses = true;
        }
    }

    /** Ends the faults between these nodes. */
    synchronized void heal(Collection<NodeProcess> among) {
        among.forEach(refusing::remove);
        stalled.removeIf(direction -> among.contains(direction.from) && among.contains(direction.to));
        notifyAll();
    }

    @Override
    public synchronized void close() {
        listeners.values().forEach(RelayNetwork::closeQuietly);
        nodes.forEach(this::refuse);
    }

    private ServerSocket listen(Route route) {
        try {
            ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            daemon(() -> accept(listener, route));
            return listener;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocket listener, Route route) {
        try {
            while (true) {
                connect(listener.accept(), route);
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private synchronized void connect(Socket incoming, Route route) {
        NodeProcess callee = nodes.get(occupants.get(route.address));
        Connection connection = new Connection(route, callee, incoming);
        try {
            if (Stream.of(route.caller, callee).anyMatch(node -> refusing.contains(node) || crashed.contains(node))) {
                connection.close();
            } else {
                connection.open();
            }
        } catch (IOException notListening) {
            connection.close();
        }
    }

    private synchronized void awaitOpen(Direction direction, Connection connection) throws InterruptedException {
        while (stalled.contains(direction) && connections.contains(connection)) {
            wait();
        }
    }

    private static void daemon(Runnable task) {
        Thread thread = new Thread(task, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is of no further use either way.
        }
    }

    private final class Connection {
        private final NodeProcess caller;
        private final NodeProcess callee;
        private final Socket incoming;
        private final Socket outgoing = new Socket();
        private final RaftFrames frames = newFrames.get();
        private final Object requestsLock = new Object();
        private final Object repliesLock = new Object();
        private volatile boolean losesResponses;
        private volatile boolean raft;

        Connection(Route route, NodeProcess callee, Socket incoming) {
            this.caller = route.caller;
            this.callee = callee;

            this.incoming = incoming;
        }

        void open() throws IOException {
            outgoing.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), callee.peerPort()));
            connections.add(this);
            daemon(() -> copy(incoming, outgoing, true));
            daemon(() -> copy(outgoing, incoming, false));
        }

        private void copy(Socket from, Socket to, boolean requests) {
            Consumer<byte[]> output = bytes -> write(to, bytes, requests);
            try {
                to.setTcpNoDelay(true);
                var input = new DataInputStream(new BufferedInputStream(from.getInputStream(), BUFFER_BYTES));
                byte[] start = input.readNBytes(RaftFrames.MAGIC.length);
                raft = Arrays.equals(start, RaftFrames.MAGIC);
                output.accept(start);
                if (!raft) {
                    copyBytes(input, output);
                } else if (requests) {
                    frames.carryRequests(input, output);
                } else {
                    frames.carryReplies(input, output);
                }
            } catch (IOException broken) {
                // Closing both sockets tells the other side.
            }
            close();
        }

        private static void copyBytes(InputStream input, Consumer<byte[]> output) throws IOException {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = input.read(buffer); read >= 0; read = input.read(buffer)) {
                output.accept(Arrays.copyOf(buffer, read));
            }
        }

        /** For any thread. Blocks while the direction is stalled. */
        private void write(Socket to, byte[] bytes, boolean requests) {
            try {
                awaitOpen(requests ? new Direction(caller, callee) : new Direction(callee, caller), this);
                if (requests || !losesResponses) {
                    synchronized (requests ? requestsLock : repliesLock) {
                        to.getOutputStream().write(bytes);
                    }
                }
            } catch (IOException | InterruptedException broken) {
                close();
            }
        }

        void close() {
            synchronized (RelayNetwork.this) {
                connections.remove(this);
                closeQuietly(incoming);
                closeQuietly(outgoing);
                RelayNetwork.this.notifyAll();
            }
        }
    }
}
