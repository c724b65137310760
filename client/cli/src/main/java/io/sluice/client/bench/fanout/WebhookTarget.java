package io.sluice.client.bench.fanout;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.bench.load.Bodies;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * A temporary topic whose subscribers are HTTP servers in this process. A delivery counts only if it has an envelope
 * signature and its Standard Webhooks signature is right. Delivery is at least once, so repeated messages are no fault.
 */
public final class WebhookTarget implements FanoutTarget {
    private static final int ENDPOINTS_MAX = 200;
    private static final int CONFIRM_SECONDS = 60;
    private static final int LAG_MAX = 100;

    private final SluiceClient client;
    private final String topic;
    private final int endpoints;
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> subscriptions = new ArrayList<>();
    private volatile Sink sink = (reader, partition, bodies, redelivered) -> {};

    /** @param dead further endpoints, which confirm and then never answer */
    public WebhookTarget(SluiceClient client, String host, int endpoints, int dead) {
        this.client = client;
        this.endpoints = FanoutOptions.range("webhooks", endpoints, 1, ENDPOINTS_MAX);
        FanoutOptions.range("dead-webhooks", dead, 0, ENDPOINTS_MAX);
        this.topic = client.topics().createTopic("bench-" + Bodies.newRun(), Map.of("SignatureVersion", "2"), Map.of());
        try {
            for (int reader = 0; reader < endpoints + dead; reader++) {
                subscribe(host, reader);
            }
        } catch (IOException | CompletionException e) {
            close();
            throw new IllegalArgumentException(
                    "the nodes cannot reach an endpoint at " + host + ": " + e.getMessage(), e);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void subscribe(String host, int reader) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(host, 0), 0);
        servers.add(server);
        String arn = client.topics()
                .subscribe(
                        topic,
                        "http",
                        "http://" + host + ":" + server.getAddress().getPort(),
                        Map.of());
        subscriptions.add(arn);
        HashFunction mac = Hashing.hmacSha256(Base64.getDecoder()
                .decode(client.topics()
                        .subscriptionAttributes(arn)
                        .getOrDefault("SigningSecret", "")
                        .replace("whsec_", "")));
        CompletableFuture<String> token = new CompletableFuture<>();
        server.createContext("/", exchange -> receive(exchange, reader, mac, token));
        server.start();
        client.topics()
                .confirm(
                        topic,
                        token.orTimeout(CONFIRM_SECONDS, TimeUnit.SECONDS).join());
    }

    private void receive(HttpExchange exchange, int reader, HashFunction mac, CompletableFuture<String> token)
            throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        var headers = exchange.getRequestHeaders();
        byte[] signature = mac.hashString(
                        headers.getFirst("webhook-id") + "." + headers.getFirst("webhook-timestamp") + "." + body,
                        StandardCharsets.UTF_8)
                .asBytes();
        boolean signed =
                ("v1," + Base64.getEncoder().encodeToString(signature)).equals(headers.getFirst("webhook-signature"))
                        && !field(body, "Signature").isEmpty();
        if (!field(body, "Type").equals("Notification")) {
            token.complete(field(body, "Token"));
        } else if (reader >= endpoints) {
            return;
        } else if (signed) {
            sink.accept(reader, Sink.UNORDERED, List.of(field(body, "Message")), index -> true);
        }
        exchange.sendResponseHeaders(signed ? 204 : 400, -1);
        exchange.close();
    }

    /** The bench's texts need no escapes. */
    private static String field(String envelope, String name) {
        String key = '"' + name + "\" : \"";
        int start = envelope.indexOf(key) + key.length();
        return start < key.length() ? "" : envelope.substring(start, envelope.indexOf('"', start));
    }

    @Override
    public int readers() {
        return endpoints;
    }

    @Override
    public int lagMax() {
        return LAG_MAX;
    }

    @Override
    public void send(int sender, long first, List<byte[]> bodies) {
        client.topics()
                .publishBatch(
                        topic,
                        bodies.stream()
                                .map(body -> TopicMessage.of(new String(body, StandardCharsets.US_ASCII)))
                                .toList())
                .requireSuccess();
    }

    @Override
    public List<Runnable> pollers(Sink received) {
        sink = received;
        return List.of();
    }

    @Override
    public void close() {
        try {
            subscriptions.forEach(client.topics()::unsubscribe);
            client.topics().deleteTopic(topic);
        } finally {
            servers.forEach(server -> server.stop(0));
        }
    }
}
