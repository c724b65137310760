package io.sluice.node.worker.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpServer;
import io.sluice.node.api.resource.Urls;
import io.sluice.node.api.topic.Push;
import io.sluice.node.api.topic.Sms;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What follows from the answers of relays, gateways and push services on this machine. */
final class ProviderAnswersTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final List<Runnable> stops = new ArrayList<>();

    @AfterEach
    void stop() {
        stops.forEach(Runnable::run);
    }

    @ParameterizedTest
    @CsvSource({
        "MAIL, 550 no such sender, TEMPORARY",
        "RCPT, 530 log in, TEMPORARY",
        "RCPT, 550 unknown, REFUSED",
        "QUIT, '', DELIVERED"
    })
    void onlyARefusalOfTheRecipientOrTheMailIsFinal(String command, String answer, Answer.Verdict expected)
            throws IOException {
        try (ServerSocket relay = new ServerSocket(0, 1, LOOPBACK)) {
            CompletableFuture<Answer> sent = clients("smtp://127.0.0.1:" + relay.getLocalPort())
                    .send(new Mailer.Mail("a@example.test", "Shop", "Hello", "text", "id-1", "http://127.0.0.1/leave"));
            serveSmtp(relay, command, answer);

            assertThat(sent.join().verdict()).isEqualTo(expected);
            if (expected == Answer.Verdict.DELIVERED) {
                assertThat(heard)
                        .contains("Message-ID: <id-1@example.test>", "List-Unsubscribe: <http://127.0.0.1/leave>");
            }
        }
    }

    @Test
    void retryAfterMayBeADate() throws IOException {
        String url = serveHttp(503, "Fri, 01 Jan 2100 00:00:00 GMT", "later");

        assertThat(clients(url)
                        .post(URI.create(url), Map.of(), new byte[1], () -> {})
                        .join()
                        .pauseMillis())
                .isEqualTo(3_600_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"error": "no credit"}               | REFUSED
            {"errors": [{"code": 21}]}           | REFUSED
            {"success": false}                   | REFUSED
            {"status": "FAILED"}                 | REFUSED
            {"error": null, "errors": []}        | DELIVERED
            {"error": 0, "status": "queued"}     | DELIVERED
            OK                                   | DELIVERED
            """)
    void aGatewayMayReportAFailureWithStatus200(String body, Answer.Verdict expected) throws IOException {
        Answer answer = clients(serveHttp(200, "", body))
                .send(new Sms("id", "+15555550100", "Shop", "text"))
                .join();

        assertThat(answer.verdict()).isEqualTo(expected);
    }

    @Test
    void withoutAProviderEachKindOfMessageFailsAndSaysWhy() {
        try (ProviderClients clients = new ProviderClients(NoProviders.CONFIG, new AddressGuard(List.of()))) {
            Stream<CompletableFuture<Answer>> pushed = Stream.of("GCM", "APNS", "APNS_SANDBOX", "ADM")
                    .map(platform -> clients.send(new Push(
                            platform,
                            Map.of(),
                            "ab",
                            JsonNodeFactory.instance.objectNode(),
                            Map.of(),
                            Optional.empty())));
            Stream<CompletableFuture<Answer>> others = Stream.of(
                    clients.send(new Sms("id", "+15555550100", "Shop", "text")),
                    clients.send(new Mailer.Mail("a@example.test", "Shop", "Hello", "text", "id", "")));

            assertThat(Stream.concat(pushed, others).map(CompletableFuture::join))
                    .allMatch(answer -> answer.verdict() == Answer.Verdict.REFUSED)
                    .map(answer -> answer.text().replaceFirst(".*[ .]", ""))
                    .containsExactly("fcmUrl", "apnsUrl", "apnsSandboxUrl", "ADM", "smsUrl", "smtpUrl");
        }
    }

    @Test
    void aGatewayThatRefusesTheTokenIsTriedAgain() throws IOException {
        ProviderClients clients = clients(serveHttp(401, "", "expired"));

        assertThat(clients.send(new Sms("id", "+15555550100", "Shop", "text"))
                        .join()
                        .verdict())
                .isEqualTo(Answer.Verdict.TEMPORARY);
        assertThat(List.of("+15555550198", "+15555550199"))
                .map(clients::maySendFrom)
                .containsExactly(false, true);
    }

    @ParameterizedTest
    @CsvSource({"401, THIRD_PARTY_AUTH_ERROR, 1, 0", "401, UNAUTHENTICATED, 2, 0", "429, QUOTA_EXCEEDED, 1, 60000"})
    void fcmDecidesOnTokensAndPauses(int status, String code, int logins, long pauseMillis) throws Exception {
        ProviderClients clients = clients(serveHttp(status, "", code));
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(1024);
        String account = "{\"project_id\": \"p\", \"private_key\": \""
                + Base64.getEncoder()
                        .encodeToString(rsa.generateKeyPair().getPrivate().getEncoded()) + "\"}";
        Push push = new Push(
                "GCM",
                Map.of(Push.CREDENTIAL, account),
                "device",
                JsonNodeFactory.instance.objectNode().put(Push.VALIDATE_ONLY, true),
                Map.of(),
                Optional.of(5L));

        assertThat(clients.send(push).join().pauseMillis()).isEqualTo(pauseMillis);
        assertThat(clients.send(push).join().verdict()).isEqualTo(Answer.Verdict.TEMPORARY);
        assertThat(heard).filteredOn(body -> body.startsWith("grant_type")).hasSize(logins);
        assertThat(heard)
                .contains("{\"message\":{\"token\":\"device\",\"android\":{\"ttl\":\"5s\"}},\"validate_only\":true}");
        assertThat(clients.credentialProblem("GCM", account)).isEmpty();
        assertThat(clients.credentialProblem("GCM", "AAAA:legacy")).isPresent();
    }

    @Test
    void aUrlMayHaveAnUnderscoreInItsHostAndAnAddressAsItsUser() {
        URI url = Urls.parse("smtp://alerts@example.test@mail_relay:587").orElseThrow();

        assertThat(Urls.host(url)).isEqualTo("mail_relay");
        assertThat(Urls.port(url)).contains(587);
        assertThat(Urls.userInfo(url)).contains("alerts@example.test");
        assertThat(Urls.parse("http://a@b@order_service/")).isEmpty();
    }

    private ProviderClients clients(String url) {
        Optional<ProviderConfig.Login> server = Optional.of(new ProviderConfig.Login(URI.create(url), ""));
        ProviderClients clients = new ProviderClients(
                new ProviderConfig(
                        Duration.ofMinutes(1),
                        Optional.empty(),
                        server,
                        "shop@example.test",
                        server,
                        "Shop",
                        List.of("+15555550199"),
                        false,
                        new ProviderConfig.PushUrls(url, url + "/token", "", ""),
                        false),
                new AddressGuard(List.of("127.0.0.1/32")));
        stops.add(clients::close);
        return clients;
    }

    private String serveHttp(int status, String retryAfter, String text) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext("/", exchange -> {
            heard.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            boolean login = exchange.getRequestURI().getPath().equals("/token");
            exchange.getResponseHeaders().add("Retry-After", retryAfter);
            exchange.sendResponseHeaders(login ? 200 : status, 0);
            exchange.getResponseBody()
                    .write((login ? "{\"access_token\": \"t\"}" : text).getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        stops.add(() -> server.stop(0));
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void serveSmtp(ServerSocket relay, String command, String answer) throws IOException {
        relay.setSoTimeout(60_000);
        try (Socket socket = relay.accept()) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            PrintWriter out = new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8);
            out.println("220 relay");
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.equals("DATA")) {
                    out.println("354 go on");
                    in.lines().takeWhile(text -> !text.equals(".")).forEach(heard::add);
                }
                if (!line.equals("QUIT")) {
                    out.println(line.startsWith(command) ? answer : "250 ok");
                }
            }
        }
    }
}
