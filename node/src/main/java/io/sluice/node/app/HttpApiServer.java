package io.sluice.node.app;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.linecorp.armeria.common.ExchangeType;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.util.EventLoopGroups;
import com.linecorp.armeria.common.util.ThreadFactories;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.RoutingContext;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslContext;
import io.sluice.node.app.config.HttpSettings;
import io.sluice.node.app.routes.ConsoleFiles;
import io.sluice.node.app.routes.EmulatorHealth;
import io.sluice.node.app.routes.MetricsAccess;
import io.sluice.node.app.routes.Preparation;
import io.sluice.node.edge.EdgeTls;
import io.sluice.node.edge.wire.AllowedOrigins;
import io.sluice.node.edge.wire.codec.WireDates;
import io.sluice.node.raft.api.ContextThreads;
import io.sluice.node.worker.topic.EnvelopeSigner;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The HTTP port: {@code /metrics} in Prometheus format, {@code /healthz} for liveness, {@code /readyz} for readiness,
 * the latter two with reasons. Browsers get the console. All other paths belong to the AWS protocols and the JSON API,
 * once {@link #serve} has been called.
 */
final class HttpApiServer implements AutoCloseable {
    private static final MediaType PROMETHEUS = MediaType.parse("text/plain; version=0.0.4; charset=utf-8");
    private static final Duration STOP_QUIET = Duration.ZERO;
    private static final Duration STOP_MAX = Duration.ofSeconds(2);
    private static final int BLOCKING_THREADS = 2;

    /** Further scrapes get status 503. */
    static final int SCRAPES_WAITING_MAX = 16;
    /**
     * Longer than AWS SDKs keep idle connections, so that the client closes them and never loses a request to a close
     * by the server.
     */
    private static final Duration IDLE_MAX = Duration.ofSeconds(75);

    private static final int STREAMS_PER_CONNECTION_MAX = 10_000;
    /** The AWS query protocol allows a whole request in the URL. */
    static final int FIRST_LINE_BYTES_MAX = 64 << 10;

    /** Total size of all header fields. */
    static final int HEADER_BYTES_MAX = 16 << 10;

    private final ObjectMapper json = new ObjectMapper();
    private final WireDates dates = new WireDates(Clock.systemUTC());
    private final HttpRejections rejections = new HttpRejections(dates);
    private volatile HttpService aws = this::unavailable;
    private volatile Supplier<Optional<String>> certificate = Optional::empty;
    private volatile AllowedOrigins origins = new AllowedOrigins(true);
    private final ConsoleFiles console = new ConsoleFiles();
    private final MetricsAccess metricsAccess = new MetricsAccess();
    private final EventLoopGroup workers = eventLoop(Runtime.getRuntime().availableProcessors());
    private final Http1Connections connections = new Http1Connections();

    /** Some meters read the disk. If it hangs, {@code /healthz} and {@code /readyz} must still have their threads. */
    private final ExecutorService scraping = new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(SCRAPES_WAITING_MAX), new ContextThreads("scrape"));

    private final Server server;
    private final List<String> bindAddresses;
    private final Preparation preparation;

    /**
     * @param needsKeys whether callers need a key, which they then also do for the metrics
     * @param tls empty to serve plaintext
     * @param alive reasons why the process must be restarted; empty while it is healthy
     * @param ready whether the node is ready to serve requests
     */
    HttpApiServer(
            List<InetSocketAddress> addresses,
            HttpSettings settings,
            boolean needsKeys,
            Optional<EdgeTls> tls,
            PrometheusMeterRegistry registry,
            Supplier<List<String>> alive,
            Readiness ready,
            Preparation preparation) {
        this.bindAddresses =
                addresses.stream().map(InetSocketAddress::getHostString).toList();
        this.preparation = preparation;

        Supplier<HttpResponse> scrape = () -> HttpResponse.of(HttpStatus.OK, PROMETHEUS, registry.scrape());
        ServerBuilder builder = Server.builder();
        builder.childChannelPipelineCustomizer(HttpApiServer::mergeFlushes);
        tls.ifPresent(used -> secure(builder, used.http()));
        addresses.forEach(builder::http);
        this.server = builder.meterRegistry(registry)
                // On a busy thread, new connections would wait for seconds to be accepted.
                .bossGroupFactory(name -> eventLoop(1))
                .workerGroup(workers, true)
                .blockingTaskExecutor(BLOCKING_THREADS)
                // The AWS protocols reject oversized requests with their own errors; no other endpoint takes a body.
                .maxRequestLength(0)
                .requestTimeout(settings.requestTimeout())
                .maxNumConnections(ConnectionBudget.ofProcess().http(settings.connectionsMax()))
                .idleTimeout(IDLE_MAX)
                .http2MaxStreamsPerConnection(STREAMS_PER_CONNECTION_MAX)
                .http2MaxHeaderListSize(FIRST_LINE_BYTES_MAX + HEADER_BYTES_MAX)
                .http1MaxInitialLineLength(FIRST_LINE_BYTES_MAX)
                .http1MaxHeaderSize(HEADER_BYTES_MAX)
                .decorator(connections)
                .errorHandler(rejections)
                .disableServerHeader()
                // Each response sets its own Date header: the library's format does not conform to HTTP.
                .disableDateHeader()
                .service("/metrics", needsKeys ? withKey(scrape) : withoutKey(scrape))
                .service("/healthz", offLoop(() -> verdict("live", alive.get(), List.of())))
                .service("/readyz", offLoop(() -> verdict("ready", ready.reasons(), ready.notices())))
                .service(
                        EmulatorHealth.PATHS,
                        (context, request) -> offLoop(
                                context,
                                () -> EmulatorHealth.answer(
                                        context.path(), ready.reasons().isEmpty())))
                .service("regex:" + EnvelopeSigner.CERTIFICATE_PATHS, offLoop(this::certificate))
                .serviceUnder("/", new ConsoleAndApis(settings.console()))
                .build();
    }

    /** The library flushes headers and body apart, and merges flushes only while it reads a request. */
    private static void mergeFlushes(ChannelPipeline pipeline) {
        pipeline.replace(
                FlushConsolidationHandler.class,
                "flushes",
                new FlushConsolidationHandler(FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
    }

    /**
     * Puts the TLS handler first in the pipeline of every connection. The library's own TLS serves HTTP/2 only to
     * clients that negotiate it with ALPN, but the AWS SDK for Kinesis uses HTTP/2 without negotiation. Behind this
     * handler the library detects the protocol from the client's first bytes.
     */
    private static void secure(ServerBuilder builder, SslContext context) {
        builder.childChannelPipelineCustomizer(pipeline ->
                pipeline.addFirst(context.newHandler(pipeline.channel().alloc())));
    }

    /** Throws {@link StartException} if the port cannot be opened. */
    void start() throws StartException {
        try {
            server.start().join();
        } catch (CompletionException refused) {
            throw new StartException(ExitCode.UNAVAILABLE, "cannot open the HTTP port: " + refused.getCause(), refused);
        }
    }

    /** Where the public APIs listen. */
    List<String> bindAddresses() {
        return bindAddresses;
    }

    Preparation preparation() {
        return preparation;
    }

    MetricsAccess metricsAccess() {
        return metricsAccess;
    }

    /** In development mode, keeps the names of resources from pages of other sites. */
    void limitPages(AllowedOrigins allowed) {
        origins = allowed;
    }

    private HttpService withoutKey(Supplier<HttpResponse> scrape) {
        return (context, request) ->
                origins.refuseUnnamed(request.headers()) ? rejections.of(HttpStatus.FORBIDDEN) : queueScrape(scrape);
    }

    private HttpService withKey(Supplier<HttpResponse> scrape) {
        return (context, request) -> HttpResponse.of(metricsAccess
                .decide(context)
                .thenApply(status -> status.isSuccess() ? queueScrape(scrape) : rejections.of(status)));
    }

    private HttpResponse queueScrape(Supplier<HttpResponse> scrape) {
        try {
            return answerOn(scraping, scrape);
        } catch (RejectedExecutionException full) {
            return rejections.of(HttpStatus.SERVICE_UNAVAILABLE);
        }
    }

    /** Starts to serve AWS requests with this service. */
    void serve(HttpService service) {
        aws = service;
    }

    /** Serves the certificate that verifies the envelopes of topics, once there is one. */
    void serveCertificate(Supplier<Optional<String>> pem) {
        certificate = pem;
    }

    private HttpResponse certificate() {
        return certificate
                .get()
                .map(pem -> HttpResponse.of(MediaType.PLAIN_TEXT_UTF_8, pem))
                .orElseGet(() -> rejections.of(HttpStatus.SERVICE_UNAVAILABLE));
    }

    /**
     * Answers AWS requests with 503 from now on, and ends the connections that clients keep. Otherwise an SDK could use
     * up its few attempts on one pooled connection to this node after the other.
     */
    void stopServingAws() {
        aws = this::unavailable;
        connections.closeWhenIdle();
    }

    /** Clients of all AWS protocols retry on status 503; on a new connection, a load balancer leads them elsewhere. */
    private HttpResponse unavailable(ServiceRequestContext context, HttpRequest request) {
        var unused = context.initiateConnectionShutdown();
        return rejections.unavailable(request.headers());
    }

    /** The port in use; differs from the configured one if that is 0. */
    int port() {
        return server.activeLocalPort();
    }

    /** Returns when the port and its connections are closed; the library then idles for two more seconds. */
    @Override
    public void close() {
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        var unusedWorkers = workers.terminationFuture().addListener(ended -> closed.complete(true));
        var unusedServer = server.closeAsync().whenComplete((ended, thrown) -> closed.complete(true));
        closed.join();
        scraping.shutdownNow();
    }

    /** Unlike the library's default group, it shuts down without a quiet period. */
    private static EventLoopGroup eventLoop(int threads) {
        return EventLoopGroups.builder()
                .numThreads(threads)
                .threadFactory(ThreadFactories.newEventLoopThreadFactory("http", true))
                .gracefulShutdown(STOP_QUIET, STOP_MAX)
                .build();
    }

    /** Runs off the event loop, because an answer may read the rows of the catalog. */
    private HttpService offLoop(Supplier<HttpResponse> answer) {
        return (context, request) -> offLoop(context, answer);
    }

    private HttpResponse offLoop(ServiceRequestContext context, Supplier<HttpResponse> answer) {
        return answerOn(context.blockingTaskExecutor(), answer);
    }

    private HttpResponse answerOn(Executor executor, Supplier<HttpResponse> answer) {
        return HttpResponse.of(CompletableFuture.supplyAsync(answer, executor))
                .mapHeaders(headers -> headers.withMutations(dated -> dated.set(HttpHeaderNames.DATE, dates.now())));
    }

    private HttpResponse verdict(String word, List<String> reasons, List<String> notices) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put(word, reasons.isEmpty());
        body.put("reasons", reasons);
        if (!notices.isEmpty()) {
            body.put("notices", notices);
        }
        HttpStatus status = reasons.isEmpty() ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE;
        try {
            return HttpResponse.of(status, MediaType.JSON_UTF_8, HttpData.wrap(json.writeValueAsBytes(body)));
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("text that is not text: " + reasons, impossible);
        }
    }

    private final class ConsoleAndApis implements HttpService {
        private final boolean withConsole;

        ConsoleAndApis(boolean withConsole) {
            this.withConsole = withConsole;
        }

        @Override
        public HttpResponse serve(ServiceRequestContext context, HttpRequest request) throws Exception {
            if (withConsole && ConsoleFiles.serves(request)) {
                return console.serve(context, request);
            }
            return preparation.isDone() ? aws.serve(context, request) : unavailable(context, request);
        }

        /** A response that is not streamed leaves in one write, with its headers. */
        @Override
        public ExchangeType exchangeType(RoutingContext routing) {
            return routing.headers().get("x-amz-target", "").contains("SubscribeToShard")
                    ? ExchangeType.BIDI_STREAMING
                    : ExchangeType.REQUEST_STREAMING;
        }
    }
}
