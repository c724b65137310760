package io.sluice.node.worker.outbound;

import io.sluice.node.api.resource.Urls;
import io.sluice.node.api.secret.UrlSecrets;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The secrets of a request. An error page may quote them, and responses are stored and shown. */
public record EchoedSecrets(List<String> secrets) {
    /** A shorter text would also be found by chance. */
    private static final int CHARS_MIN = 8;

    public static EchoedSecrets of(URI url, Map<String, String> headers) {
        List<String> secrets = new ArrayList<>();
        for (String secret : UrlSecrets.of(url.toString())) {
            secrets.add(secret);
            secrets.add(URLDecoder.decode(secret.replace("+", "%2B"), StandardCharsets.UTF_8));
        }
        Urls.basicLogin(url).ifPresent(secrets::add);
        headers.forEach((name, value) -> {
            if (name.equalsIgnoreCase("authorization")) {
                secrets.add(value.substring(value.indexOf(' ') + 1));
            } else if (name.equalsIgnoreCase("x-amz-firehose-access-key")
                    || name.equalsIgnoreCase("x-amz-security-token")) {
                secrets.add(value);
            }
        });
        secrets.removeIf(secret -> secret.length() < CHARS_MIN);
        return new EchoedSecrets(secrets);
    }

    public HttpResult removeFrom(HttpResult result) {
        String body = result.body();
        for (String secret : secrets) {
            body = body.replace(secret, UrlSecrets.MASK);
        }
        return new HttpResult(
                result.end(),
                result.status(),
                body,
                result.problem(),
                result.functionError(),
                result.retryAfterMillis(),
                result.cause());
    }
}
