package io.sluice.cluster.clients;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

/** Forwards connections to a port on loopback. While it is cut they stay open, and nothing passes. */
final class CuttableLink implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private volatile CompletableFuture<Void> healed = CompletableFuture.allOf();

    CuttableLink(int port) throws IOException {
        run(() -> {
            while (!server.isClosed()) {
                Socket near = server.accept();
                run(() -> {
                    try (near;
                            Socket far = new Socket(server.getInetAddress(), port)) {
                        run(() -> copy(far, near));
                        return copy(near, far);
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

    void heal() {
        healed.complete(null);
    }

    @Override
    public void close() throws IOException {
        heal();
        server.close();
    }

    private boolean copy(Socket from, Socket to) throws IOException {
        byte[] buffer = new byte[8_192];
        try (to) {
            for (int read = 0; read >= 0; read = from.getInputStream().read(buffer)) {
                healed.join();
                to.getOutputStream().write(buffer, 0, read);
            }
        }
        return true;
    }

    /** A closed socket ends the task. */
    private static void run(Callable<?> task) {
        new Thread(new FutureTask<>(task)).start();
    }
}
