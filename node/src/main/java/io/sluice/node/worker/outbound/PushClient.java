package io.sluice.node.worker.outbound;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.topic.Push;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends through FCM's HTTP v1 API with a service account, and through APNs with a signing key. */
final class PushClient implements AutoCloseable {
    /** Both services take a token for an hour, and Apple refuses a new one within 20 minutes. */
    private static final Duration TOKEN_KEPT = Duration.ofMinutes(40);

    private static final int TOKEN_SECONDS = 3600;
    private static final int TOKENS_MAX = 1_000;
    private static final int APPLE_CLIENTS_MAX = 128;
    private static final long FCM_TTL_SECONDS_MAX = 28 * 86_400L;

    /** FCM asks for at least this after a 429. */
    private static final long QUOTA_PAUSE_MILLIS = 60_000;

    private static final String NO_APPLE_KEY = "PlatformCredential is not an APNs signing key (.p8)";
    private static final String NO_SERVICE_ACCOUNT = "PlatformCredential is not the JSON of a service account";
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

    /** APNs binds a connection to the team, the key and the bundle ids that it knew at the first push. */
    private final LoadingCache<List<String>, HttpPoster> appleClients;

    PushClient(Supplier<HttpPoster> http, Supplier<HttpPoster> newClient, ProviderConfig.PushUrls urls) {
        this.http = http;
        this.urls = urls;
        this.appleClients = CacheBuilder.newBuilder()
                .maximumSize(APPLE_CLIENTS_MAX)
                .<List<String>, HttpPoster>removalListener(
                        removed -> Objects.requireNonNull(removed.getValue()).close())
                .build(CacheLoader.from(key -> newClient.get()));
    }

    boolean serves(String platform) {
        return !url(platform).isEmpty();
    }

    /** The setting that names a platform's service; empty if this client does not know the platform. */
    static String setting(String platform) {
        if (Push.isApple(platform)) {
            return platform.endsWith("_SANDBOX") ? "apnsSandboxUrl" : "apnsUrl";
        }
        return platform.equals("GCM") ? "fcmUrl" : "";
    }

    /** Empty also for a platform that this client does not serve. */
    Optional<String> credentialProblem(String platform, String credential) {
        if (!serves(platform)) {
            return Optional.empty();
        }
        boolean apple = Push.isApple(platform);
        ObjectNode claims = JsonNodeFactory.instance.objectNode();
        Optional<String> trial = apple
                ? Jwt.ES256.sign(credential, "", claims)
                : Jwt.RS256.sign(
                        JsonObjects.parseValue(credential).path("private_key").asText(), "", claims);
        return trial.isPresent() ? Optional.empty() : Optional.of(apple ? NO_APPLE_KEY : NO_SERVICE_ACCOUNT);
    }

    /** Only for a platform that this client serves. */
    CompletableFuture<Answer> send(Push push) {
        return tokens.computeIfAbsent(
                        signer(push), any -> Push.isApple(push.platform()) ? appleToken(push) : googleToken(push))
                .thenCompose(token -> sendWith(token, push));
    }

    @Override
    public void close() {
        appleClients.invalidateAll();
    }

    private String url(String platform) {
        if (Push.isApple(platform)) {
            return platform.endsWith("_SANDBOX") ? urls.apnsSandbox() : urls.apns();
        }
        return platform.equals("GCM") ? urls.fcm() : "";
    }

    /** Applications with the same result share a token. */
    private List<String> signer(Push push) {
        return List.of(
                url(push.platform()),
                push.attribute(Push.CREDENTIAL),
                push.attribute(Push.PRINCIPAL),
                push.attribute("ApplePlatformTeamID"));
    }

    private CompletableFuture<Answer> sendWith(Answer token, Push push) {
        if (token.verdict() != Answer.Verdict.DELIVERED) {
            tokens.remove(signer(push));
            return CompletableFuture.completedFuture(token);
        }
        String url = url(push.platform());
        return (Push.isApple(push.platform()) ? toApple(url, push, token.text()) : toGoogle(url, push, token.text()))
                .thenApply(answer -> judge(answer, push));
    }

    private Answer judge(Answer answer, Push push) {
        if (answer.status() == 401 || answer.text().contains("ExpiredProviderToken")) {
            // That error is about the project's key for Apple or web push, not about our token.
            if (!answer.text().contains("THIRD_PARTY_AUTH_ERROR")) {
                tokens.remove(signer(push));
            }
            return answer.as(Answer.Verdict.TEMPORARY);
        }
        if (answer.status() == 429 && answer.pauseMillis() == 0 && !Push.isApple(push.platform())) {
            return new Answer(answer.verdict(), answer.status(), answer.text(), QUOTA_PAUSE_MILLIS);
        }
        boolean gone = answer.status() == 410 || answer.text().matches("(?s).*\"(UNREGISTERED|BadDeviceToken)\".*");
        return answer.verdict() == Answer.Verdict.REFUSED && gone ? answer.as(Answer.Verdict.GONE) : answer;
    }

    private static CompletableFuture<Answer> appleToken(Push push) {
        ObjectNode claims = JsonNodeFactory.instance
                .objectNode()
                .put("iss", push.attribute("ApplePlatformTeamID"))
                .put("iat", Instant.now().getEpochSecond());
        return CompletableFuture.completedFuture(Jwt.ES256
                .sign(push.attribute(Push.CREDENTIAL), push.attribute(Push.PRINCIPAL), claims)
                .map(token -> Answer.of(Answer.Verdict.DELIVERED, 0, token))
                .orElse(Answer.refused(NO_APPLE_KEY)));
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
            return CompletableFuture.completedFuture(Answer.refused(NO_SERVICE_ACCOUNT));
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
        push.secondsLeft()
                .ifPresent(left -> headers.put(
                        "apns-expiration",
                        Long.toString(left == 0 ? 0 : Instant.now().getEpochSecond() + left)));
        List<String> connection = new ArrayList<>(signer(push));
        connection.add(push.attribute("ApplePlatformBundleID"));
        return appleClients
                .getUnchecked(connection)
                .post(
                        URI.create(url.replaceFirst("^http:", "h2c:")).resolve("/3/device/" + push.deviceToken()),
                        headers,
                        push.payload().toString().getBytes(StandardCharsets.UTF_8));
    }

    private CompletableFuture<Answer> toGoogle(String url, Push push, String token) {
        String project = JsonObjects.parseValue(push.attribute(Push.CREDENTIAL))
                .path("project_id")
                .asText();
        ObjectNode message = push.payload().deepCopy().put("token", push.deviceToken());
        ObjectNode body = JsonNodeFactory.instance.objectNode().set("message", message);
        if (message.has(Push.VALIDATE_ONLY)) {
            body.put(Push.VALIDATE_ONLY, message.remove(Push.VALIDATE_ONLY).asBoolean());
        }
        push.secondsLeft()
                .ifPresent(left -> message.withObject("/android", JsonNode.OverwriteMode.ALL, false)
                        .put("ttl", Math.min(left, FCM_TTL_SECONDS_MAX) + "s"));
        return http.get()
                .post(
                        URI.create(url).resolve("/v1/projects/" + project + "/messages:send"),
                        Map.of("authorization", "Bearer " + token, "content-type", "application/json; charset=utf-8"),
                        body.toString().getBytes(StandardCharsets.UTF_8));
    }
}
