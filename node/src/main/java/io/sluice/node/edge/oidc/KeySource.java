package io.sluice.node.edge.oidc;

import io.sluice.node.edge.file.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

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
    static KeySource ofUrl(URI url, Optional<SSLSocketFactory> tls, Optional<Path> tokenFile) {
        return () -> {
            HttpURLConnection request = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
            try {
                if (request instanceof HttpsURLConnection secure) {
                    tls.ifPresent(secure::setSSLSocketFactory);
                }
                request.setInstanceFollowRedirects(false);
                request.setConnectTimeout(TIMEOUT_MILLIS);
                request.setReadTimeout(TIMEOUT_MILLIS);
                // Kubernetes serves only the first type.
                request.setRequestProperty("Accept", "application/jwk-set+json, application/json");
                if (tokenFile.isPresent()) {
                    request.setRequestProperty("Authorization", "Bearer " + readToken(tokenFile.get()));
                }
                return body(request);
            } finally {
                request.disconnect();
            }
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

    private static String body(HttpURLConnection request) throws IOException {
        if (request.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException(request.getURL() + " responds with status " + request.getResponseCode());
        }
        try (InputStream in = request.getInputStream()) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new IOException(request.getURL() + " responds with more than " + BYTES_MAX + " bytes");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
