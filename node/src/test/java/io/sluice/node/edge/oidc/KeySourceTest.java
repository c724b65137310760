package io.sluice.node.edge.oidc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("ci")
@Timeout(60)
final class KeySourceTest {
    @Test
    void aResponseThatNeverEndsIsGivenUp() throws IOException {
        HttpServer issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        issuer.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) { // until the write fails
                exchange.getResponseBody().write(' ');
                exchange.getResponseBody().flush();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        });
        issuer.start();
        try {
            URI url = URI.create("http://127.0.0.1:" + issuer.getAddress().getPort() + "/keys");

            assertThatThrownBy(KeySource.ofUrl(url, Optional.empty(), Optional.empty())::read)
                    .hasMessageContaining("does not respond");
        } finally {
            issuer.stop(0);
        }
    }
}
