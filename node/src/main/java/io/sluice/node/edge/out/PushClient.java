package io.sluice.node.edge.out;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.cache.CacheBuilder;
import io.sluice.node.edge.resource.JsonObjects;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends through FCM's HTTP v1 API with a service account, and through APNs with a signing key. */
final class PushClient {
    /** Both services take a token for an hour, and Apple refuses a new one within 20 minutes. */
    private static final Duration TOKEN_KEPT = Duration.ofMinutes(40);

    private static final int TOKEN_SECONDS = 3600;
    private static final int TOKENS_MAX = 1_000;
    private static final String FCM_SCOPE = "https://www.googleapis.com/auth/firebase.messaging";
    private static final String GRANT = "grant_type=urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer&assertion=";

    private final Supplier<HttpPoster> http;
    private final ProviderConfig.PushUrls urls;

    /** By credentials. A delivered answer has the token as its text. */
    private final Map<List<String>, CompletableFuture<Answer>> tokens = CacheBuilder.newBuilder()
            .expireAfterWrite(TOKEN_KEPT)
            .maximumSize(TOKENS_MAX)
            .<List<String>, CompletableFuture<Answer>>build()
            .asMap();

    PushClient(Supplier<HttpPoster> http, ProviderConfig.PushUrls urls) {
        this.http = http;
        this.urls = urls;
    }

    CompletableFuture<Answer> send(Push push) {
        boolean apple = Push.isApple(push.platform());
        String url = apple
                ? (push.platform().endsWith("_SANDBOX") ? urls.apnsSandbox() : urls.apns())
                : push.platform().equals("GCM") ? urls.fcm() : "";
        if (url.isEmpty()) {
            return CompletableFuture.completedFuture(Answer.captured(push.toString()));
        }
        List<String> key = List.of(
                push.platform(),
                push.attribute(Push.CREDENTIAL),
                push.attribute(Push.PRINCIPAL),
                push.attribute("ApplePlatformTeamID"));
        return tokens.computeIfAbsent(key, any -> apple ? appleToken(push) : googleToken(push))
                .thenCompose(token -> {
                    if (token.verdict() != Answer.Verdict.DELIVERED) {
                        tokens.remove(key);
                        return CompletableFuture.completedFuture(token);
                    }
                    return (apple ? toApple(url, push, token.text()) : toGoogle(url, push, token.text()))
                            .thenApply(answer -> {
                                if (answer.status() == 401 || answer.text().contains("ExpiredProviderToken")) {
                                    tokens.remove(key);
                                    return answer.as(Answer.Verdict.TEMPORARY);
                                }
                                return answer.verdict() == Answer.Verdict.REFUSED
                                                && (answer.status() == 410
                                                        || answer.text()
                                                                .matches("(?s).*\"(UNREGISTERED|BadDeviceToken)\".*"))
                                        ? answer.as(Answer.Verdict.GONE)
                                        : answer;
                            });
                });
    }

    private static CompletableFuture<Answer> appleToken(Push push) {
        ObjectNode claims = JsonNodeFactory.instance
                .objectNode()
                .put("iss", push.attribute("ApplePlatformTeamID"))
                .put("iat", Instant.now().getEpochSecond());
        return CompletableFuture.completedFuture(Jwt.ES256
                .sign(push.attribute(Push.CREDENTIAL), push.attribute(Push.PRINCIPAL), claims)
                .map(token -> Answer.of(Answer.Verdict.DELIVERED, 0, token))
                .orElse(Answer.refused("PlatformCredential is not an APNs signing key (.p8)")));
    }

    /** Asks the configured server, whatever the service account names. */
    private CompletableFuture<Answer> googleToken(Push push) {
        JsonNode account = JsonObjects.parseValue(push.attribute(Push.CREDENTIAL));
        long now = Instant.now().getEpochSecond();
        ObjectNode claims = JsonNodeFactory.instance
                .objectNode()
                .put("iss", account.path("client_email").asText())
                .put("scope", FCM_SCOPE)
                .put("aud", urls.fcmToken())
                .put("iat", now)
                .put("exp", now + TOKEN_SECONDS);
        Optional<String> assertion = Jwt.RS256.sign(
                account.path("private_key").asText(),
                account.path("private_key_id").asText(),
                claims);
        if (assertion.isEmpty() || !account.path("project_id").asText().matches("\\w[\\w.:-]*")) {
            return CompletableFuture.completedFuture(
                    Answer.refused("PlatformCredential is not the JSON of a service account"));
        }
        return http.get()
                .post(
                        URI.create(urls.fcmToken()),
                        Map.of("content-type", "application/x-www-form-urlencoded"),
                        (GRANT + assertion.get()).getBytes(StandardCharsets.US_ASCII))
                .thenApply(answer -> answer.verdict() == Answer.Verdict.DELIVERED
                        ? Answer.of(
                                answer.verdict(),
                                0,
                                JsonObjects.parseValue(answer.text())
                                        .path("access_token")
                                        .asText())
                        : answer);
    }

    private CompletableFuture<Answer> toApple(String url, Push push, String token) {
        if (!push.deviceToken().matches("\\p{XDigit}+")) {
            return CompletableFuture.completedFuture(
                    Answer.of(Answer.Verdict.GONE, 0, "the device token is not hexadecimal"));
        }
        JsonNode aps = push.payload().path("aps");
        boolean silent = aps.has("content-available") && aps.size() == 1;
        boolean voip = push.platform().contains("VOIP");
        Map<String, String> headers = new HashMap<>(Map.of(
                "apns-topic",
                push.attribute("ApplePlatformBundleID") + (voip ? ".voip" : ""),
                "apns-push-type",
                voip ? "voip" : silent ? "background" : "alert",
                "apns-priority",
                silent ? "5" : "10"));
        headers.putAll(push.headers());
        headers.put("authorization", "bearer " + token);
        return http.get()
                .post(
                        URI.create(url.replaceFirst("^http:", "h2c:")).resolve("/3/device/" + push.deviceToken()),
                        headers,
                        push.payload().toString().getBytes(StandardCharsets.UTF_8));
    }

    private CompletableFuture<Answer> toGoogle(String url, Push push, String token) {
        String project = JsonObjects.parseValue(push.attribute(Push.CREDENTIAL))
                .path("project_id")
                .asText();
        JsonNode body = JsonNodeFactory.instance
                .objectNode()
                .set("message", push.payload().deepCopy().put("token", push.deviceToken()));
        return http.get()
                .post(
                        URI.create(url).resolve("/v1/projects/" + project + "/messages:send"),
                        Map.of("authorization", "Bearer " + token, "content-type", "application/json; charset=utf-8"),
                        body.toString().getBytes(StandardCharsets.UTF_8));
    }
}
