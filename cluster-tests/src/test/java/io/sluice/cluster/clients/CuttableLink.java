package io.sluice.cluster.clients;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Forwards connections to a port on loopback. While it is cut they stay open, and nothing passes. */
final class CuttableLink implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();
    private volatile CompletableFuture<Void> healed = CompletableFuture.allOf();

    private volatile AtomicBoolean silent = new AtomicBoolean();
    private volatile long bytesPerSecond = Long.MAX_VALUE;

    CuttableLink(int port) throws IOException {
        run(() -> {
            while (!server.isClosed()) {
                Socket near = server.accept();
                AtomicBoolean silenced = silent;
                accepted.add(near);
                run(() -> {
                    try (near;
                            Socket far = new Socket(server.getInetAddress(), port)) {
                        run(() -> copy(far, near, silenced));
                        return copy(near, far, silenced);
                    }
                });
            }
            return true;
        });
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    void cut() {
        healed = new CompletableFuture<>();
    }

    /** The connections so far never pass anything again. New ones work, as behind a load balancer. */
    void silenceConnections() {
        AtomicBoolean old = silent;
        silent = new AtomicBoolean();
        old.set(true);
    }

    /** Closes the connections so far, as a load balancer does when it restarts. */
    void closeConnections() throws IOException {
        for (Socket socket : accepted) {
            socket.close();
        }
    }

    void slowDown(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    void heal() {
        healed.complete(null);
    }

    @Override
    public void close() throws IOException {
        heal();
        server.close();
    }

    private boolean copy(Socket from, Socket to, AtomicBoolean silenced) throws IOException, InterruptedException {
        byte[] buffer = new byte[8_192];
        try (to) {
            for (int read = 0; read >= 0; read = from.getInputStream().read(buffer)) {
                healed.join();
                if (!silenced.get()) {
                    to.getOutputStream().write(buffer, 0, read);
                    TimeUnit.MILLISECONDS.sleep(1_000L * read / bytesPerSecond);
                }
            }
        }
        return true;
    }

    /** A closed socket ends the task. */
    private static void run(Callable<?> task) {
        new Thread(new FutureTask<>(task)).start();
    }
}
