package io.sluice.node.app.warmup;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.sluice.node.app.config.MemberSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * Posts requests with AWS's Signature Version 4 to a scratch cluster. AWS's SDK would spend much of the warm-up on
 * loading and compiling itself. Thread-safe.
 */
final class SignedPosts {
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final ScratchSettings settings;
    private final Optional<SSLSocketFactory> tls;

    SignedPosts(ScratchSettings settings) throws IOException {
        this.settings = settings;
        Optional<ScratchCertificate> certificate = settings.certificate();
        this.tls = certificate.isPresent() ? Optional.of(trusting(certificate.get())) : Optional.empty();
    }

    String url(MemberSettings node) {
        return (tls.isPresent() ? "https://" : "http://") + node.host() + ":" + node.httpPort() + "/";
    }

    /**
     * Returns the body of the response.
     *
     * @param given headers, with names in lower case
     */
    byte[] post(MemberSettings node, String service, Map<String, String> given, byte[] body) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url(node)).toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.orElseThrow());
        }
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setDoOutput(true);
        String time = TIME.format(Instant.now());
        SortedMap<String, String> headers = new TreeMap<>(given);
        headers.put("x-amz-date", time);
        headers.forEach(connection::setRequestProperty);
        headers.put("host", node.host() + ":" + node.httpPort());
        connection.setRequestProperty("authorization", authorization(service, time, headers, body));
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
        try (InputStream in = connection.getInputStream()) {
            return in.readAllBytes();
        }
    }

    private String authorization(String service, String time, SortedMap<String, String> headers, byte[] body) {
        String names = String.join(";", headers.keySet());
        StringBuilder request = new StringBuilder("POST\n/\n\n");
        headers.forEach((name, value) -> request.append(name + ":" + value + "\n"));
        request.append("\n" + names + "\n" + Hashing.sha256().hashBytes(body));
        List<String> scope =
                List.of(time.substring(0, 8), settings.nodes().get(0).edge().region(), service, "aws4_request");
        byte[] key = ("AWS4" + settings.secret()).getBytes(StandardCharsets.UTF_8);
        for (String part : scope) {
            key = hmac(key, part).asBytes();
        }
        String signed = "AWS4-HMAC-SHA256\n" + time + "\n" + String.join("/", scope) + "\n"
                + Hashing.sha256().hashString(request, StandardCharsets.UTF_8);
        return "AWS4-HMAC-SHA256 Credential=" + settings.userKeyId() + "/" + String.join("/", scope)
                + ", SignedHeaders=" + names + ", Signature=" + hmac(key, signed);
    }

    private static HashCode hmac(byte[] key, String text) {
        return Hashing.hmacSha256(key).hashString(text, StandardCharsets.UTF_8);
    }

    private static SSLSocketFactory trusting(ScratchCertificate certificate) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, certificate.trust().getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS", e);
        }
    }
}
