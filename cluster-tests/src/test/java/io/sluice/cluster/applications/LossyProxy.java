package io.sluice.cluster.applications;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards HTTP/1.1 to a port on loopback. It can delay responses, and close connections in their place. */
final class LossyProxy implements AutoCloseable {
    /** One response in so many is lost; 0 for none. */
    volatile int losesOneIn;

    volatile int delayMillis;
    final AtomicInteger lost = new AtomicInteger();

    private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger responses = new AtomicInteger();

    LossyProxy(int serverPort) throws IOException {
        var unused = threads.submit(() -> {
            while (!listener.isClosed()) {
                Socket near = listener.accept();
                var unusedConnection = threads.submit(() -> connect(near, serverPort));
            }
            return true;
        });
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    private boolean connect(Socket near, int serverPort) throws IOException, InterruptedException {
        try (near;
                Socket far = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            var unused = threads.submit(() -> copy(near, far));
            return copy(far, near);
        }
    }

    private boolean copy(Socket from, Socket to) throws IOException, InterruptedException {
        byte[] buffer = new byte[1 << 16];
        try (to) {
            to.setTcpNoDelay(true);
            for (int size = from.getInputStream().read(buffer);
                    size > 0;
                    size = from.getInputStream().read(buffer)) {
                if (new String(buffer, 0, Math.min(size, 9), StandardCharsets.ISO_8859_1).equals("HTTP/1.1 ")) {
                    int oneIn = losesOneIn;
                    if (oneIn > 0 && responses.incrementAndGet() % oneIn == 0) {
                        lost.incrementAndGet();
                        return false;
                    }
                    TimeUnit.MILLISECONDS.sleep(delayMillis);
                }
                to.getOutputStream().write(buffer, 0, size);
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
