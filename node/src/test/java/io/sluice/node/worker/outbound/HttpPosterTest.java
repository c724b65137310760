package io.sluice.node.worker.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpResponseWriter;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.SessionProtocol;
import com.linecorp.armeria.server.Server;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.sluice.node.api.topic.Sms;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.worker.outbound.Answer.Verdict;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Endpoints that misbehave. The test's server listens on an opened and on a closed loopback address. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HttpPosterTest {
    private static final InetAddress OPEN = InetAddresses.forString("127.0.0.1");
    private static final InetAddress CLOSED = InetAddresses.forString("127.0.0.2");
    private static final Duration PATIENT = Duration.ofSeconds(30);

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final AddressGuard guard = new AddressGuard(List.of("127.0.0.1"));
    private final Server server = Server.builder()
            .http(new InetSocketAddress(OPEN, 0))
            .https(new InetSocketAddress(OPEN, 0))
            .tlsSelfSigned()
            .requestTimeoutMillis(0)
            .serviceUnder("/", (context, request) -> {
                requests.add(request.path() + " " + request.headers().get("authorization"));
                return answer(context.path());
            })
            .build();
    private volatile InetAddress resolved = OPEN;

    @BeforeEach
    void reset() {
        requests.clear();
        resolved = OPEN;
        guard.protect(List.of());
    }

    @BeforeAll
    void start() {
        server.start().join();
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"200, DELIVERED", "302, REFUSED", "404, REFUSED", "429, TEMPORARY", "503, TEMPORARY"})
    void theStatusDecidesAndNoRedirectIsFollowed(int status, Verdict verdict) {
        assertThat(post("http://u:p@hook.test:" + port() + "/" + status + "?a=b%26c", PATIENT))
                .isEqualTo(new Answer(verdict, status, "", 7_000));
        assertThat(requests).containsExactly("/" + status + "?a=b%26c Basic dTpw");
    }

    @Test
    void anEndlessAnswerIsCutOff() {
        assertThat(post("http://hook.test:" + port() + "/endless", PATIENT).text())
                .hasSize(4096);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/hang", "/drip", "/reset"})
    void anAnswerThatNeverEndsIsRetried(String path) {
        assertThat(post("http://hook.test:" + port() + path, Duration.ofMillis(500))
                        .verdict())
                .isEqualTo(Verdict.TEMPORARY);
    }

    @Test
    void anUntrustedCertificateGetsNoRequest() {
        assertThat(post("https://hook.test:" + server.activeLocalPort(SessionProtocol.HTTPS) + "/200", PATIENT)
                        .verdict())
                .isEqualTo(Verdict.TEMPORARY);
        assertThat(requests).isEmpty();
    }

    @Test
    void aNameThatChangesToAClosedAddressIsNotConnectedTo() throws IOException {
        try (ServerSocket inside = new ServerSocket(port(), 1, CLOSED);
                HttpPoster poster = poster(PATIENT)) {
            Function<String, Verdict> post =
                    host -> poster.post(URI.create("http://" + host + ":" + port() + "/200"), Map.of(), new byte[1])
                            .join()
                            .verdict();
            assertThat(post.apply("hook.test")).isEqualTo(Verdict.DELIVERED);
            resolved = CLOSED;
            assertThat(Stream.of("hook.test", "127.0.0.2", "[::ffff:127.0.0.2]").map(post))
                    .containsOnly(Verdict.REFUSED);
            inside.setSoTimeout(1);
            assertThatThrownBy(inside::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void theClustersOwnPortsStayClosed() {
        guard.protect(List.of(new NodeAddress(new NodeId("n1"), "127.0.0.1", 1, port(), 2)));
        assertThat(post("http://hook.test:" + port() + "/200", PATIENT).verdict())
                .isEqualTo(Verdict.REFUSED);
    }

    @Test
    void anSmsGatewayGetsItsTokenAndReportsOptOuts() {
        var gateway = Optional.of(new ProviderConfig.Login(URI.create("http://127.0.0.1:" + port() + "/410"), "token"));
        try (ProviderClients providers = new ProviderClients(config(PATIENT, gateway), new AddressGuard(List.of()))) {
            assertThat(providers
                            .send(new Sms("1", "+15555550100", "Shop", "text"))
                            .join()
                            .verdict())
                    .isEqualTo(Verdict.GONE);
        }
        assertThat(requests).containsExactly("/410 Bearer token");
    }

    private static HttpResponse answer(String path) {
        HttpResponseWriter response = HttpResponse.streaming();
        if (path.matches("/\\d+")) {
            return HttpResponse.of(ResponseHeaders.builder(Integer.parseInt(path.substring(1)))
                    .add("location", "/200")
                    .add("retry-after", "7")
                    .build());
        }
        if (!path.equals("/hang")) {
            response.write(ResponseHeaders.of(503));
            response.write(HttpData.ofAscii("x"));
        }
        if (path.equals("/endless")) {
            pour(response);
        } else if (path.equals("/reset")) {
            response.abort();
        }
        return response;
    }

    private static void pour(HttpResponseWriter response) {
        if (response.tryWrite(HttpData.ofAscii("x".repeat(1000)))) {
            var unused = response.whenConsumed().thenRunAsync(() -> pour(response));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a%40b/c%3Ad//e", "/run?sp=%2Fx&sig=a%2Bb%3D&team=night%20shift"})
    void theTargetArrivesAsItWasWritten(String target) throws IOException {
        try (ServerSocket hook = new ServerSocket(0, 1, OPEN);
                HttpPoster poster = poster(PATIENT)) {
            CompletableFuture<Boolean> written = new CompletableFuture<>();
            CompletableFuture<Answer> answer = poster.post(
                    URI.create("http://127.0.0.1:" + hook.getLocalPort() + target),
                    Map.of(),
                    new byte[1],
                    () -> written.complete(true));
            try (Socket socket = hook.accept()) {
                assertThat(new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                                .readLine())
                        .isEqualTo("POST " + target + " HTTP/1.1");
                assertThat(written).succeedsWithin(PATIENT);
                assertThat(answer).isNotDone();
            }
        }
    }

    private int port() {
        return server.activeLocalPort(SessionProtocol.HTTP);
    }

    private Answer post(String url, Duration timeout) {
        try (HttpPoster poster = poster(timeout)) {
            return poster.post(URI.create(url), Map.of(), new byte[1]).join();
        }
    }

    private static ProviderConfig config(Duration timeout, Optional<ProviderConfig.Login> sms) {
        return new ProviderConfig(
                timeout,
                Optional.empty(),
                Optional.empty(),
                "",
                sms,
                "",
                List.of(),
                false,
                new ProviderConfig.PushUrls("", "", "", ""),
                false);
    }

    private HttpPoster poster(Duration timeout) {
        return new HttpPoster(
                HttpPoster.guardedBy(guard).addressResolverGroupFactory(loops -> new Names()),
                config(timeout, Optional.empty()));
    }

    private final class Names extends AddressResolverGroup<InetSocketAddress> {
        @Override
        protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
            return new InetNameResolver(executor) {
                @Override
                protected void doResolve(String host, Promise<InetAddress> promise) {
                    var unused = promise.setSuccess(resolved);
                }

                @Override
                protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
                    var unused = promise.setSuccess(List.of(resolved));
                }
            }.asAddressResolver();
        }
    }
}
