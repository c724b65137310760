package io.sluice.cluster.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands for every server that a node calls. It fails each request with a page that quotes the request's secrets. */
final class QuotingServer implements AutoCloseable {
    private final HttpServer server;
    private final List<Request> requests = new CopyOnWriteArrayList<>();

    record Request(URI url, Headers headers, String body) {}

    QuotingServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Headers headers = exchange.getRequestHeaders();
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(new Request(exchange.getRequestURI(), headers, body));
            byte[] page = ("{\"errorMessage\": \"cannot serve " + exchange.getRequestURI() + " for "
                            + headers.get("authorization") + headers.get("x-amz-firehose-access-key") + "\"}")
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(500, page.length);
            exchange.getResponseBody().write(page);
        }
    }

    /** {@code host:port}. */
    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    List<Request> requests(String path) {
        return requests.stream()
                .filter(one -> one.url().getPath().startsWith(path))
                .toList();
    }

    void forget() {
        requests.clear();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
