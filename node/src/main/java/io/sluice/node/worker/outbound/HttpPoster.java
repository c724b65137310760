package io.sluice.node.worker.outbound;

import com.linecorp.armeria.client.ClientFactory;
import com.linecorp.armeria.client.ClientFactoryBuilder;
import com.linecorp.armeria.client.ClientFactoryOptions;
import com.linecorp.armeria.client.ClientRequestContext;
import com.linecorp.armeria.client.Clients;
import com.linecorp.armeria.client.ResponseTimeoutMode;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.RequestHeadersBuilder;
import com.linecorp.armeria.common.util.SafeCloseable;
import com.linecorp.armeria.common.util.TimeoutMode;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.sluice.node.api.resource.Urls;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import javax.net.ssl.X509TrustManager;

/** Posts over HTTP. Follows no redirect, uses no proxy, and reads only the beginning of a response. */
public final class HttpPoster implements HttpClient, AutoCloseable {
    static final int BODY_BYTES_MAX = 1 << 20;

    private static final int ANSWER_BYTES_MAX = 4096;

    /** A balancer of connections, such as a Kubernetes service, gives only new ones to a new replica. */
    private static final Duration CONNECTION_AGE_MAX = Duration.ofSeconds(30);

    /** Below the five seconds after which common servers close an idle connection. */
    private static final long IDLE_MILLIS = 4_000;

    private final ClientFactory factory;
    private final WebClient client;
    private final Duration answerTimeout;
    private final int responseBytesMax;

    HttpPoster(ClientFactoryBuilder builder, ProviderConfig config) {
        this(builder, config.trust(), config.timeout(), BODY_BYTES_MAX);
    }

    /** For a server that the operator has named, at any address. */
    public static HttpPoster trusting(Optional<X509TrustManager> trust, Duration connectTimeout, int responseBytesMax) {
        return new HttpPoster(pooled(), trust, connectTimeout, responseBytesMax);
    }

    private HttpPoster(
            ClientFactoryBuilder builder,
            Optional<X509TrustManager> authorities,
            Duration timeout,
            int responseBytesMax) {
        this.responseBytesMax = responseBytesMax;
        authorities.ifPresent(trust -> builder.tlsCustomizer(tls -> tls.trustManager(trust)));
        this.factory = builder.useHttp2Preface(true).connectTimeout(timeout).build();
        this.answerTimeout = timeout;
        this.client = WebClient.builder()
                .factory(factory)
                .responseTimeout(timeout)
                .responseTimeoutMode(ResponseTimeoutMode.FROM_START)
                .maxResponseLength(0)
                .build();
    }

    private static ClientFactoryBuilder pooled() {
        ClientFactoryBuilder builder = ClientFactory.builder();
        if (Epoll.isAvailable()) {
            // Armeria derives this from the idle timeout. It would end a request that a busy server reads late.
            builder.channelOption(EpollChannelOption.TCP_USER_TIMEOUT, 0);
        }
        return builder.preferHttp1(true).idleTimeoutMillis(IDLE_MILLIS).maxConnectionAge(CONNECTION_AGE_MAX);
    }

    /** Connections for subscribers' URLs. The check is at the connect, after any name was resolved. */
    static ClientFactoryBuilder guardedBy(AddressGuard guard) {
        return pooled().option(
                        ClientFactoryOptions.CHANNEL_PIPELINE_CUSTOMIZER,
                        pipeline -> pipeline.addLast(new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void connect(
                                    ChannelHandlerContext context,
                                    SocketAddress remote,
                                    SocketAddress local,
                                    ChannelPromise promise) {
                                var unused = remote instanceof InetSocketAddress target && guard.allows(target)
                                        ? context.connect(remote, local, promise)
                                        : promise.setFailure(new AddressGuard.Blocked());
                            }
                        }));
    }

    /** A user and password in the URL are sent as basic authentication. */
    public CompletableFuture<Answer> post(URI url, Map<String, String> headers, byte[] body) {
        return post(url, headers, body, () -> {});
    }

    /** Runs {@code written} when the body has left this process. */
    CompletableFuture<Answer> post(URI url, Map<String, String> headers, byte[] body, Runnable written) {
        Call call = call(url, headers, body, new ResponseReader(ANSWER_BYTES_MAX, answerTimeout, any -> true));
        var unused = call.written().thenRun(written);
        return call.result()
                .thenApply(EchoedSecrets.of(url, headers)::removeFrom)
                .thenApply(Answer::of);
    }

    @Override
    public Call call(URI url, Map<String, String> headers, byte[] body, Duration timeout, LongPredicate memory) {
        Call call = call(url, headers, body, new ResponseReader(responseBytesMax, timeout, memory));
        // The body of a success is data, such as the messages of a remote queue, and must stay as it is.
        return new Call(
                call.result()
                        .thenApply(result -> result.status() / 100 == 2 && !result.functionError()
                                ? result
                                : EchoedSecrets.of(url, headers).removeFrom(result)),
                call.written(),
                call::abort);
    }

    private Call call(URI url, Map<String, String> headers, byte[] body, ResponseReader reader) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        HttpResponse response = execute(url, headers, body, context -> {
            var unused = context.log().whenRequestComplete().thenRun(() -> written.complete(null));
            context.setWriteTimeout(reader.timeout());
            context.setResponseTimeout(TimeoutMode.SET_FROM_START, reader.timeout());
        });
        response.subscribe(reader);
        return new Call(reader.result(), CompletableFuture.anyOf(written, reader.result()), response::abort);
    }

    /** Begins a request. {@code customizer} gets its context first. */
    private HttpResponse execute(
            URI url, Map<String, String> headers, byte[] body, Consumer<ClientRequestContext> customizer) {
        String path = (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        try (SafeCloseable customizing = Clients.withContextCustomizer(context -> prepare(context, path, customizer))) {
            String scheme = url.getScheme().equals("http") ? "h1c" : url.getScheme();
            String target = scheme + "://"
                    + url.getRawAuthority().substring(url.getRawAuthority().indexOf('@') + 1) + "/";
            RequestHeadersBuilder request = RequestHeaders.builder(HttpMethod.POST, target);
            headers.forEach(request::set);
            Urls.basicLogin(url).ifPresent(login -> request.set("authorization", "Basic " + login));
            return client.execute(request.build(), body);
        } catch (IllegalArgumentException e) {
            return HttpResponse.ofFailure(e);
        }
    }

    /** Armeria would normalize the path of the request itself, and receivers check signatures over it. */
    private static void prepare(ClientRequestContext context, String path, Consumer<ClientRequestContext> customizer) {
        context.setAdditionalRequestHeader(HttpHeaderNames.PATH, path);
        customizer.accept(context);
    }

    @Override
    public void close() {
        var unused = factory.closeAsync();
    }
}
