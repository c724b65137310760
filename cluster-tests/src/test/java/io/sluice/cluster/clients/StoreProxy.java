package io.sluice.cluster.clients;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/** Forwards one node's connections to an S3 server on loopback, and lets a test act in the middle of a put. */
final class StoreProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final int serverPort;
    private final Predicate<Step> proceed;

    enum Step {
        BEFORE_PUT,
        BEFORE_RESPONSE,
        AFTER_RESPONSE
    }

    /** @param proceed false closes the connection at that step */
    StoreProxy(int serverPort, Predicate<Step> proceed) throws IOException {
        this.serverPort = serverPort;
        this.proceed = proceed;
        var unused = threads.submit(this::accept);
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    private boolean accept() throws IOException {
        while (!listener.isClosed()) {
            Socket node = listener.accept();
            Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
            var unusedRequests = threads.submit(() -> copy(node, server));
            var unusedResponses = threads.submit(() -> copy(server, node));
        }
        return true;
    }

    /** Only a put is answered with 200: reads have a range. */
    private boolean copy(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            byte[] buffer = new byte[1 << 16];
            for (int size = from.getInputStream().read(buffer);
                    size > 0;
                    size = from.getInputStream().read(buffer)) {
                String start = new String(buffer, 0, Math.min(size, 12), StandardCharsets.ISO_8859_1);
                boolean stored = start.equals("HTTP/1.1 200");
                if ((start.startsWith("PUT /") && !proceed.test(Step.BEFORE_PUT))
                        || (stored && !proceed.test(Step.BEFORE_RESPONSE))) {
                    return false;
                }
                to.getOutputStream().write(buffer, 0, size);
                if (stored && !proceed.test(Step.AFTER_RESPONSE)) {
                    return false;
                }
            }
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
