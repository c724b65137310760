package io.sluice.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.HttpResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that stops leaves clients no connection on which their retries would fail too. */
@Timeout(60)
final class KeptConnectionsTest {
    private final BlockingQueue<CompletableFuture<HttpResponse>> calls = new LinkedBlockingQueue<>();

    @Test
    void eachEndsAfterItsLastResponse() throws StartException, IOException, InterruptedException {
        try (TestHttpServer server = TestHttpServer.started()) {
            server.face().serve((context, request) -> {
                CompletableFuture<HttpResponse> response = new CompletableFuture<>();
                calls.add(response);
                return HttpResponse.of(response);
            });
            Socket idle = call(server);
            calls.take().complete(HttpResponse.of("first"));
            Socket waiting = call(server);
            CompletableFuture<HttpResponse> running = calls.take();

            server.face().stopServingAws();
            running.complete(HttpResponse.of("second"));

            assertThat(readToEnd(idle)).endsWith("first");
            assertThat(readToEnd(waiting)).endsWith("second");
            assertThat(readToEnd(call(server))).contains(" 503 ", "connection: close");
        }
    }

    private static Socket call(TestHttpServer server) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.face().port());
        socket.setSoTimeout(30_000);
        socket.getOutputStream()
                .write("GET /?Action=ListQueues HTTP/1.1\r\nHost: localhost\r\n\r\n"
                        .getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String readToEnd(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
