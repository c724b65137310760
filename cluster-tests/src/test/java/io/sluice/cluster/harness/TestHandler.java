package io.sluice.cluster.harness;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.net.InetAddresses;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An HTTP handler on loopback that records its calls. It does not listen until it is started. */
public final class TestHandler implements AutoCloseable {
    /** The setting that lets nodes call it. */
    public static final String ALLOWED_NETWORKS = "SLUICE_TOPICS_ALLOWED_NETWORKS";

    public static final String LOOPBACK = "[127.0.0.1/32]";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Function<Request, Response> behaviour;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger peak = new AtomicInteger();
    private int port;
    private Optional<HttpServer> server = Optional.empty();

    /** One message or record of an event. {@code key} is its message group or its partition key. */
    public record Item(String id, String key, String text) {}

    /** One call. */
    public record Request(Headers headers, String body) {
        /** Of an event of SQS or Kinesis. */
        public List<Item> items() {
            try {
                return JSON.readTree(body)
                        .path("Records")
                        .valueStream()
                        .map(Request::item)
                        .toList();
            } catch (JsonProcessingException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static Item item(JsonNode record) {
            JsonNode kinesis = record.path("kinesis");
            return kinesis.isMissingNode()
                    ? new Item(
                            record.path("messageId").asText(),
                            record.path("attributes").path("MessageGroupId").asText(),
                            record.path("body").asText())
                    : new Item(
                            kinesis.path("sequenceNumber").asText(),
                            kinesis.path("partitionKey").asText(),
                            new String(
                                    Base64.getDecoder()
                                            .decode(kinesis.path("data").asText()),
                                    StandardCharsets.UTF_8));
        }
    }

    /** What the handler answers. */
    public record Response(int status, String body) {
        public static final Response OK = new Response(200, "");

        public static Response failing(Stream<Item> items) {
            return new Response(
                    200,
                    items.map(item -> "{\"itemIdentifier\": \"" + item.id() + "\"}")
                            .collect(Collectors.joining(",", "{\"batchItemFailures\": [", "]}")));
        }

        public static Response okAfter(Duration work) {
            new StopSignal().within(work);
            return OK;
        }
    }

    public TestHandler(Function<Request, Response> behaviour) throws IOException {
        this(behaviour, Ports.free(1).get(0));
    }

    private TestHandler(Function<Request, Response> behaviour, int port) {
        this.behaviour = behaviour;
        this.port = port;
    }

    /** On a port that the system chooses, because one that was free a moment ago may not be any more. */
    public static TestHandler started(Function<Request, Response> behaviour) throws IOException {
        TestHandler handler = new TestHandler(behaviour, 0);
        handler.start();
        return handler;
    }

    public void start() throws IOException {
        HttpServer opened = HttpServer.create(new InetSocketAddress(InetAddresses.forString(Member.HOST), port), 1_000);
        port = opened.getAddress().getPort();
        opened.createContext("/", this::serve);
        opened.setExecutor(threads);
        opened.start();
        server = Optional.of(opened);
    }

    public String url() {
        return "http://" + Member.HOST + ":" + port + "/jobs";
    }

    /** In the order of their arrival. */
    public List<Request> requests() {
        return List.copyOf(requests);
    }

    public List<Item> items() {
        return requests.stream().flatMap(request -> request.items().stream()).toList();
    }

    public int running() {
        return running.get();
    }

    /** The most calls at a time since this was last asked. */
    public int takePeak() {
        return peak.getAndSet(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var request = new Request(
                    exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            requests.add(request);
            peak.accumulateAndGet(running.incrementAndGet(), Math::max);
            Response response;
            try {
                response = behaviour.apply(request);
            } finally {
                running.decrementAndGet();
            }
            byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.ifPresent(opened -> opened.stop(0));
        threads.shutdownNow();
    }
}
