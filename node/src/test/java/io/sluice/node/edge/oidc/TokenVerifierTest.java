package io.sluice.node.edge.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.PlainJWT;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TokenVerifierTest {
    private static final String FORGED =
            "INVALID_IDENTITY_TOKEN: The web identity token is invalid: it is not signed by a key of its issuer.";

    private final TestIssuer issuer = new TestIssuer();
    private final TokenVerifier verifier = issuer.verifier(TestIssuer.CLOCK);

    private String outcome(String token) {
        return verifier.verify(token)
                .handle((verified, thrown) -> thrown == null ? verified.subject() : describe(Failures.error(thrown)))
                .join();
    }

    private static String describe(ApiError error) {
        return error.shape() + ": " + error.text();
    }

    private void pass(Duration time) {
        issuer.nowNanos.addAndGet(time.toNanos());
        issuer.keys.refreshIfDue();
    }

    @Test
    void bothAlgorithmsPassBesideAKeyForEncryption() throws JOSEException {
        RSAKey rsa = new RSAKeyGenerator(2048).generate();
        issuer.published = List.of(
                new ECKey.Builder(TestIssuer.newKey("other"))
                        .keyUse(KeyUse.ENCRYPTION)
                        .build(),
                issuer.key,
                rsa);

        assertThat(outcome(issuer.token("ann"))).isEqualTo("ann");
        assertThat(outcome(TestIssuer.sign(
                        TestIssuer.claims("bob"), new JWSHeader.Builder(JWSAlgorithm.RS256), new RSASSASigner(rsa))))
                .isEqualTo("bob");
    }

    @ParameterizedTest
    @CsvSource({
        "iss, https://other.test, its issuer is not in access.issuers",
        "iss, , its issuer is not in access.issuers",
        "aud, vault, its audience is not sluice",
        "aud, , its audience is not sluice",
        "exp, , it has no expiry",
        "sub, , its subject must have"
    })
    void aWrongClaimIsNamed(String claim, @Nullable String value, String reason) {
        assertThat(outcome(issuer.sign(TestIssuer.claims("ann").claim(claim, value))))
                .startsWith("INVALID_IDENTITY_TOKEN")
                .contains(reason);
    }

    @Test
    void aTokenHoldsFromAMinuteBeforeItsStartUntilItsExpiry() {
        long now = TestIssuer.NOW.getEpochSecond();

        assertThat(outcome(issuer.sign(TestIssuer.claims("ann").claim("nbf", now + 60))))
                .isEqualTo("ann");
        assertThat(outcome(issuer.sign(TestIssuer.claims("ann").claim("nbf", now + 61))))
                .contains("not valid yet");
        assertThat(outcome(issuer.sign(TestIssuer.claims("ann").claim("exp", now))))
                .startsWith("EXPIRED_TOKEN");
    }

    @Test
    void aTokenCannotBringItsOwnKeyOrAlgorithm() throws JOSEException {
        ECKey own = TestIssuer.newKey("first");
        var claims = TestIssuer.claims("ann");
        var withKey = new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("first").jwk(own.toPublicJWK());
        var publicKeyAsSecret = new MACSigner(issuer.key.toPublicJWK().toString());

        assertThat(outcome(TestIssuer.sign(claims, withKey, new ECDSASigner(own))))
                .isEqualTo(FORGED);
        assertThat(outcome(TestIssuer.sign(claims, new JWSHeader.Builder(JWSAlgorithm.HS256), publicKeyAsSecret)))
                .contains("neither RS256 nor ES256");
        assertThat(outcome(new PlainJWT(claims.build()).serialize())).contains("no signed JWT");
        assertThat(outcome("a".repeat(20_001))).contains("more than 20000 characters");
    }

    @Test
    void noChangeOfItsHeaderOrClaimsLeavesATokenValid() {
        String token = issuer.token("ann");
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            char[] changed = token.toCharArray();
            changed[random.nextInt(token.lastIndexOf('.'))] ^= (char) (1 + random.nextInt(63));

            assertThat(outcome(new String(changed))).startsWith("INVALID_IDENTITY_TOKEN");
        }
    }

    @Test
    void aKeyThatCannotBeParsedHidesNoOther() {
        String withdrawn = issuer.token("ann");
        issuer.oddKeys = "{\"kty\": \"EC\", \"crv\": \"BP-256\", \"x\": \"AAAA\", \"y\": \"AAAA\"}, 7, ";
        issuer.key = TestIssuer.newKey("second");
        issuer.published = List.of(issuer.key);

        assertThat(outcome(issuer.token("ann"))).isEqualTo("ann");
        assertThat(outcome(withdrawn)).startsWith("INVALID_IDENTITY_TOKEN");
    }

    @Test
    void aNewKeyIsFetchedAtOnceButUnknownOnesOnlyTwiceAMinute() {
        issuer.key = TestIssuer.newKey("second");
        issuer.published = List.of(issuer.key);
        assertThat(outcome(issuer.token("ann"))).isEqualTo("ann");

        for (int round = 0; round < 10; round++) {
            issuer.key = TestIssuer.newKey("unknown-" + round);
            assertThat(outcome(issuer.token("ann"))).isEqualTo(FORGED);
        }
        assertThat(issuer.reads).hasValue(2);

        issuer.published = List.of(issuer.key);
        pass(Duration.ofSeconds(30));
        assertThat(outcome(issuer.token("ann"))).isEqualTo("ann");
    }

    @Test
    void aWithdrawnKeyEndsTokensThatHavePassed() {
        String token = issuer.token("ann");
        assertThat(outcome(token)).isEqualTo("ann");

        issuer.published = List.of(TestIssuer.newKey("second"));
        pass(Duration.ofMinutes(1));

        assertThat(outcome(token)).isEqualTo(FORGED);
    }

    @Test
    void whileTheIssuerIsDownKnownKeysHoldAndOthersMayRetry() {
        issuer.down = true;
        pass(Duration.ofDays(1));

        assertThat(outcome(issuer.token("ann"))).isEqualTo("ann");
        issuer.key = TestIssuer.newKey("second");
        assertThat(outcome(issuer.token("ann"))).startsWith("SERVICE_UNAVAILABLE");
    }
}
