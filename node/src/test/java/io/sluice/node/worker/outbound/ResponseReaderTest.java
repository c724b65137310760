package io.sluice.node.worker.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Responses as they come from a socket. A tilde is a line break. */
final class ResponseReaderTest {
    private static final Duration PATIENT = Duration.ofSeconds(30);

    private final ProviderConfig config = NoProviders.CONFIG;
    private final HttpPoster poster =
            new HttpPoster(HttpPoster.guardedBy(new AddressGuard(List.of("127.0.0.1"))), config);
    private final ServerSocket server = new ServerSocket(0, 1, InetAddresses.forString("127.0.0.1"));

    ResponseReaderTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        poster.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP/1.1 200 OK~content-length: 2~~{}, COMPLETE",
        "HTTP/1.1 204 No Content~~, COMPLETE",
        "HTTP/1.0 200 OK~~until the connection ends, COMPLETE",
        "HTTP/1.1 200 OK~transfer-encoding: chunked~~2~{}~0~~, COMPLETE",
        "HTTP/1.1 200 OK~content-length: 9~~{}, BROKEN",
        "HTTP/1.1 200 OK~content-length: 9~~, BROKEN",
        "HTTP/1.1 200 OK~transfer-encoding: chunked~~2~{}~, BROKEN",
        "HTTP/1.1 200 OK~transfer-encoding: chunked~~, BROKEN",
        "HTTP/1.1 200 OK~, BROKEN",
        "HTTP/1.1 204 No Content~content-encoding: gzip~~, COMPLETE",
        "HTTP/1.0 200 OK~content-encoding: gzip~~this is not compressed, BROKEN",
        "no HTTP~~, BROKEN",
        "'', BROKEN"
    })
    void onlyACompleteResponseCounts(String response, HttpResult.End end) throws IOException {
        HttpClient.Call call = post(PATIENT, bytes -> true);
        answer(response).close();

        assertThat(call.result().join().end()).isEqualTo(end);
    }

    @Test
    void aResponseThatStopsComingTimesOut() throws IOException {
        HttpClient.Call call = post(Duration.ofSeconds(3), bytes -> true);
        try (Socket open = answer("HTTP/1.1 200 OK~content-length: 9~~{}")) {
            assertThat(call.result().join().problem()).isEqualTo("did not answer within 3 s");
            assertThat(open.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aLargeRequestWaitsForABusyServerUntilItsOwnTimeout() {
        try (HttpPoster soonIdle = new HttpPoster(
                HttpPoster.guardedBy(new AddressGuard(List.of("127.0.0.1"))).idleTimeoutMillis(100), config)) {
            URI url = URI.create("http://127.0.0.1:" + server.getLocalPort());
            HttpClient.Call call =
                    soonIdle.call(url, Map.of(), new byte[4 << 20], Duration.ofSeconds(8), bytes -> true);

            assertThat(call.result().join().problem()).isEqualTo("did not answer within 8 s");
        }
    }

    @Test
    void aResponseAboveTheLimitIsBroken() throws IOException {
        HttpClient.Call call = post(PATIENT, bytes -> true);
        try (Socket open = answer("HTTP/1.0 200 OK~~" + " ".repeat(HttpPoster.BODY_BYTES_MAX))) {
            open.getOutputStream().write(' ');

            assertThat(call.result().join().problem()).contains("more than 1024 KiB");
        }
    }

    @ParameterizedTest
    @CsvSource({"gzip, 0, COMPLETE", "deflate, 0, COMPLETE", "gzip, 1, BROKEN", "deflate, 10000000, BROKEN"})
    void theLimitHoldsForTheUnpackedBody(String encoding, int beyond, HttpResult.End end) throws IOException {
        String body = "ü" + " ".repeat(HttpPoster.BODY_BYTES_MAX - 2 + beyond);
        HttpClient.Call call = post(PATIENT, bytes -> true);

        OutputStream out =
                answer("HTTP/1.0 200 OK~content-encoding: " + encoding + "~~").getOutputStream();
        try (OutputStream packed =
                encoding.equals("gzip") ? new GZIPOutputStream(out) : new DeflaterOutputStream(out)) {
            packed.write(body.getBytes(StandardCharsets.UTF_8));
        }

        assertThat(call.result().join().end()).isEqualTo(end);
        assertThat(call.result().join().body()).isEqualTo(body.substring(0, body.length() - beyond));
    }

    @Test
    void aNodeWithoutMemoryDoesNotBlameTheHandler() throws IOException {
        HttpClient.Call call = post(PATIENT, bytes -> false);
        answer("HTTP/1.1 200 OK~content-length: 2~~{}").close();

        assertThat(call.result().join().end()).isEqualTo(HttpResult.End.ABANDONED);
    }

    @Test
    void anAbortClosesTheConnection() throws IOException {
        HttpClient.Call call = post(PATIENT, bytes -> true);
        try (Socket open = answer("")) {
            call.abort();

            assertThat(call.result().join().end()).isEqualTo(HttpResult.End.ABANDONED);
            assertThat(open.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aClosedPortHasSeenNothing() throws IOException {
        server.close();

        assertThat(post(PATIENT, bytes -> true).result().join().end()).isEqualTo(HttpResult.End.NOT_SENT);
    }

    private HttpClient.Call post(Duration timeout, LongPredicate memory) {
        URI url = URI.create("http://127.0.0.1:" + server.getLocalPort());
        return poster.call(url, Map.of(), new byte[] {0}, timeout, memory);
    }

    private Socket answer(String response) throws IOException {
        Socket socket = server.accept();
        socket.setSoTimeout((int) PATIENT.toMillis());
        int read;
        do {
            read = socket.getInputStream().read();
        } while (read > 0);
        socket.getOutputStream().write(response.replace("~", "\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }
}
