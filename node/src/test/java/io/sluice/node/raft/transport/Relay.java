package io.sluice.node.raft.transport;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Forwards connections to a port on loopback, and can slow down or silence each of them. */
final class Relay implements AutoCloseable {
    private static final int STEP_BYTES = 16 << 10;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Forwarded> connections = new CopyOnWriteArrayList<>();
    private volatile int targetPort;

    @SuppressWarnings("ReferenceEquality") // tells the two sockets apart
    static final class Forwarded {
        private final Socket caller;
        private final Socket callee;
        private volatile long stepMillis;
        private volatile boolean losesResponses;

        Forwarded(Socket caller, Socket callee) {
            this.caller = caller;
            this.callee = callee;
        }

        /** Pauses after each 16 KiB towards the callee. */
        void slowDown(long millis) {
            stepMillis = millis;
        }

        void loseResponses() {
            losesResponses = true;
        }

        private void copy(Socket from, Socket to) {
            byte[] buffer = new byte[STEP_BYTES];
            try (from;
                    to;
                    InputStream input = from.getInputStream()) {
                for (int read = 0; read >= 0; read = input.read(buffer)) {
                    if (from == caller || !losesResponses) {
                        to.getOutputStream().write(buffer, 0, read);
                    }
                    LockSupport.parkNanos(from == caller ? TimeUnit.MILLISECONDS.toNanos(stepMillis) : 0);
                }
            } catch (IOException ended) {
                // Both sockets are closed, which tells the other side.
            }
        }
    }

    Relay(int targetPort) throws IOException {
        this.targetPort = targetPort;
        start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Only new connections go there, as after a change of DNS. */
    void redirect(int port) {
        targetPort = port;
    }

    /** In the order in which they were opened. */
    List<Forwarded> connections() {
        return connections;
    }

    private void accept() {
        try {
            while (true) {
                Forwarded one = new Forwarded(listener.accept(), new Socket(listener.getInetAddress(), targetPort));
                connections.add(one);
                start(() -> one.copy(one.caller, one.callee));
                start(() -> one.copy(one.callee, one.caller));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
