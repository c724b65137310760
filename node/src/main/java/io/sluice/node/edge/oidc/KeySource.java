package io.sluice.node.edge.oidc;

import io.sluice.text.SavedText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/** Reads the public keys of an issuer, as the text of a JWK set. Blocks. */
@FunctionalInterface
public interface KeySource {
    int BYTES_MAX = 1 << 20;
    int TIMEOUT_MILLIS = 5_000;

    String read() throws IOException;

    static KeySource ofFile(Path file) {
        return () -> SavedText.read(file, BYTES_MAX);
    }

    /** Uses no proxy and follows no redirect, so the bearer token reaches only this URL. */
    static KeySource ofUrl(URI url, Optional<SSLContext> tls, Optional<Path> tokenFile) {
        HttpClient.Builder settings =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY);
        tls.ifPresent(settings::sslContext);
        HttpClient client = settings.build();
        return () -> {
            // Kubernetes serves only the first type.
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(url).header("Accept", "application/jwk-set+json, application/json");
            if (tokenFile.isPresent()) {
                request.header("Authorization", "Bearer " + readToken(tokenFile.get()));
            }
            return fetch(client, request.build());
        };
    }

    /** Its errors do not quote the file, as that of a malformed header would. */
    static String readToken(Path file) throws IOException {
        String token = SavedText.read(file, BYTES_MAX).strip();
        if (!token.matches("[!-~]+")) {
            throw new IOException(file + " must hold one token, and nothing else");
        }
        return token;
    }

    /** The time limit is for the whole response, because no other read begins while this one lasts. */
    private static String fetch(HttpClient client, HttpRequest request) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        CompletableFuture<Integer> answered = new CompletableFuture<>();
        var response = client.sendAsync(
                request,
                BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> {
                    body.write(bytes, 0, Math.min(bytes.length, BYTES_MAX - body.size()));
                    if (body.size() == BYTES_MAX) {
                        answered.completeExceptionally(new IOException("it sends more than " + BYTES_MAX + " bytes"));
                    }
                })));
        var unused = response.handle((whole, thrown) ->
                thrown == null ? answered.complete(whole.statusCode()) : answered.completeExceptionally(thrown));
        try {
            int status = answered.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            if (status != HttpURLConnection.HTTP_OK) {
                throw new IOException(
                        request.uri() + " responds with status " + status + " and " + body.size() + " bytes");
            }
            return body.toString(StandardCharsets.UTF_8);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(request.uri() + " does not respond properly: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        } finally {
            response.cancel(true);
        }
    }
}
