package io.sluice.node.worker.outbound;

import com.linecorp.armeria.client.ClientFactory;
import com.linecorp.armeria.client.ClientFactoryBuilder;
import com.linecorp.armeria.client.ClientFactoryOptions;
import com.linecorp.armeria.client.ClientRequestContext;
import com.linecorp.armeria.client.Clients;
import com.linecorp.armeria.client.ResponseTimeoutMode;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpObject;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.RequestHeadersBuilder;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.util.SafeCloseable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.sluice.node.edge.resource.Urls;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Posts over HTTP. Follows no redirect, uses no proxy, and reads only the beginning of an answer. */
public final class HttpPoster implements AutoCloseable {
    private static final int ANSWER_BYTES_MAX = 4096;
    private static final int RETRY_AFTER_SECONDS_MAX = 3600;

    /** Below the five seconds after which common servers close an idle connection. */
    private static final long IDLE_MILLIS = 4_000;

    private final ClientFactory factory;
    private final WebClient client;

    HttpPoster(ClientFactoryBuilder builder, ProviderConfig config) {
        config.trust().ifPresent(trust -> builder.tlsCustomizer(tls -> tls.trustManager(trust)));
        this.factory =
                builder.useHttp2Preface(true).connectTimeout(config.timeout()).build();
        this.client = WebClient.builder()
                .factory(factory)
                .responseTimeout(config.timeout())
                .responseTimeoutMode(ResponseTimeoutMode.FROM_START)
                .writeTimeout(config.timeout())
                .maxResponseLength(0)
                .build();
    }

    /** Connections for subscribers' URLs. The check is at the connect, after any name was resolved. */
    static ClientFactoryBuilder guardedBy(AddressGuard guard) {
        ClientFactoryBuilder builder = ClientFactory.builder();
        if (Epoll.isAvailable()) {
            // Armeria derives this from the idle timeout. It would end a request that a busy server reads late.
            builder.channelOption(EpollChannelOption.TCP_USER_TIMEOUT, 0);
        }
        return builder.preferHttp1(true)
                .idleTimeoutMillis(IDLE_MILLIS)
                .option(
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
        Reader reader = new Reader();
        execute(url, headers, body, context -> {
                    var unused = context.log().whenRequestComplete().thenRun(written);
                })
                .subscribe(reader);
        return reader.answer;
    }

    /** Begins a request. {@code customizer} gets its context first. */
    HttpResponse execute(URI url, Map<String, String> headers, byte[] body, Consumer<ClientRequestContext> customizer) {
        String path = (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        try (SafeCloseable customizing = Clients.withContextCustomizer(context -> prepare(context, path, customizer))) {
            String scheme = url.getScheme().equals("http") ? "h1c" : url.getScheme();
            String target = scheme + "://"
                    + url.getRawAuthority().substring(url.getRawAuthority().indexOf('@') + 1) + "/";
            RequestHeadersBuilder request = RequestHeaders.builder(HttpMethod.POST, target);
            headers.forEach(request::set);
            Urls.userInfo(url)
                    .ifPresent(login -> request.set(
                            "authorization",
                            "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8))));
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

    /** The status decides, even if the body never ends. */
    private static final class Reader implements Subscriber<HttpObject> {
        final CompletableFuture<Answer> answer = new CompletableFuture<>();
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private Runnable cancel = () -> {};
        private int status;
        private String encoding = "";
        private long pauseMillis;

        @Override
        public void onSubscribe(Subscription subscription) {
            cancel = subscription::cancel;
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(HttpObject part) {
            if (part instanceof ResponseHeaders headers && !headers.status().isInformational()) {
                status = headers.status().code();
                pauseMillis = retryAfterMillis(headers);
                encoding = headers.get("content-encoding", "");
            } else if (part instanceof HttpData data) {
                body.write(data.array(), 0, Math.min(data.length(), ANSWER_BYTES_MAX - body.size()));
                if (body.size() == ANSWER_BYTES_MAX) {
                    cancel.run();
                    onComplete();
                }
            }
        }

        @Override
        public void onError(Throwable thrown) {
            if (status == 0) {
                answer.complete(Answer.failed(thrown));
            } else {
                onComplete();
            }
        }

        @Override
        public void onComplete() {
            Answer.Verdict verdict = switch (status / 100) {
                case 2 -> Answer.Verdict.DELIVERED;
                case 3, 4 -> status == 429 ? Answer.Verdict.TEMPORARY : Answer.Verdict.REFUSED;
                default -> Answer.Verdict.TEMPORARY;
            };
            answer.complete(new Answer(verdict, status, text(), pauseMillis));
        }

        private String text() {
            if (!encoding.matches("gzip|deflate")) {
                return body.toString(StandardCharsets.UTF_8);
            }
            InputStream packed = new ByteArrayInputStream(body.toByteArray());
            try (InputStream in =
                    encoding.equals("gzip") ? new GZIPInputStream(packed) : new InflaterInputStream(packed)) {
                return new String(in.readNBytes(ANSWER_BYTES_MAX), StandardCharsets.UTF_8);
            } catch (IOException e) {
                return "(unreadable " + encoding + ")";
            }
        }
    }

    /** The header has seconds or a date. */
    static long retryAfterMillis(ResponseHeaders headers) {
        Long date = headers.getTimeMillis("retry-after");
        long millis = date == null ? 1000L * headers.getInt("retry-after", 0) : date - System.currentTimeMillis();
        return Math.max(0, Math.min(1000L * RETRY_AFTER_SECONDS_MAX, millis));
    }
}
