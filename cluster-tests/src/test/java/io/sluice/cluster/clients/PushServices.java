package io.sluice.cluster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.QueryParams;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * APNs, FCM and Google's token service, which check tokens as their documentation says. The device token {@code dead}
 * is unregistered.
 */
final class PushServices {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ACCESS_TOKEN = "access-token";

    final List<String> received = new CopyOnWriteArrayList<>();

    private final KeyPair apple = keys("EC", 256);
    private final KeyPair google = keys("RSA", 2048);

    PushServices() throws GeneralSecurityException {}

    Map<String, String> attributes(String platform) {
        return platform.equals("APNS")
                ? Map.of(
                        "PlatformPrincipal",
                        "KEY1",
                        "PlatformCredential",
                        pem(apple),
                        "ApplePlatformTeamID",
                        "TEAM",
                        "ApplePlatformBundleID",
                        "org.example.shop")
                : Map.of(
                        "PlatformCredential",
                        JSON.createObjectNode()
                                .put("project_id", "shop")
                                .put("private_key_id", "KEY1")
                                .put("private_key", pem(google))
                                .put("client_email", "push@example.org")
                                .toString());
    }

    HttpResponse answer(AggregatedHttpRequest request, boolean http2) {
        String bearer = request.headers().get("authorization", "").replaceFirst("(?i)bearer ", "");
        try {
            if (request.path().equals("/token")) {
                QueryParams form = QueryParams.fromQueryString(request.contentUtf8());
                JsonNode claims =
                        claims(form.get("assertion", ""), "RS256", "SHA256withRSA", google, "push@example.org");
                assertThat(form.get("grant_type")).isEqualTo("urn:ietf:params:oauth:grant-type:jwt-bearer");
                assertThat(claims.path("scope").asText()).endsWith("/auth/firebase.messaging");
                assertThat(claims.path("aud").asText()).isEqualTo("https://" + request.authority() + "/token");
                assertThat(claims.path("exp").asLong() - claims.path("iat").asLong())
                        .isBetween(1L, 3600L);
                return json(200, "{\"access_token\":\"" + ACCESS_TOKEN + "\",\"expires_in\":3599}");
            }
            if (request.path().startsWith("/3/device/")) {
                claims(bearer, "ES256", "SHA256withECDSAinP1363Format", apple, "TEAM");
                assertThat(http2).isTrue();
                assertThat(request.headers().get("apns-topic")).isEqualTo("org.example.shop");
                assertThat(request.headers().get("apns-push-type")).isEqualTo("alert");
                return request.path().endsWith("/dead") ? json(410, "{\"reason\":\"Unregistered\"}") : accept(request);
            }
            assertThat(request.path() + " " + bearer).isEqualTo("/v1/projects/shop/messages:send " + ACCESS_TOKEN);
            return request.contentUtf8().contains("\"dead\"")
                    ? json(404, "{\"error\":{\"details\":[{\"errorCode\":\"UNREGISTERED\"}]}}")
                    : accept(request);
        } catch (AssertionError | GeneralSecurityException | IOException e) {
            return json(403, e.toString());
        }
    }

    private HttpResponse accept(AggregatedHttpRequest request) {
        received.add(request.contentUtf8());
        return json(200, "{}");
    }

    private static JsonNode claims(String token, String name, String algorithm, KeyPair keys, String issuer)
            throws GeneralSecurityException, IOException {
        List<byte[]> parts = Stream.of(token.split("\\."))
                .map(Base64.getUrlDecoder()::decode)
                .toList();
        Signature signature = Signature.getInstance(algorithm);
        signature.initVerify(keys.getPublic());
        signature.update(token.substring(0, token.lastIndexOf('.')).getBytes(UTF_8));
        assertThat(signature.verify(parts.get(2))).isTrue();
        JsonNode header = JSON.readTree(parts.get(0));
        JsonNode claims = JSON.readTree(parts.get(1));
        assertThat(List.of(header.path("alg"), header.path("kid"), claims.path("iss")))
                .map(JsonNode::asText)
                .containsExactly(name, "KEY1", issuer);
        assertThat(Instant.now().getEpochSecond() - claims.path("iat").asLong()).isBetween(0L, 3600L);
        return claims;
    }

    private static HttpResponse json(int status, String body) {
        return HttpResponse.of(HttpStatus.valueOf(status), MediaType.JSON, body);
    }

    private static KeyPair keys(String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    private static String pem(KeyPair keys) {
        String label = " PRIVATE KEY-----\n";
        return "-----BEGIN" + label
                + Base64.getMimeEncoder().encodeToString(keys.getPrivate().getEncoded()) + "\n-----END" + label;
    }
}
