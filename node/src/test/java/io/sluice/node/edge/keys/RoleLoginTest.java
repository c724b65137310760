package io.sluice.node.edge.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sluice.api.v1.AssumeRoleWithWebIdentityRequest;
import io.sluice.api.v1.SessionCredentials;
import io.sluice.api.v1.SessionPolicy;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.edge.oidc.TestIssuer;
import io.sluice.node.model.catalog.AccessKey;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoleLoginTest {
    private static final String ACCOUNT = "111111111111";
    private static final String WORKER = "arn:aws:iam::111111111111:role/worker";

    private final TestIssuer issuer = new TestIssuer();
    private final TestKeys keys = new TestKeys().withRole(ACCOUNT, "worker", "shop:*", "secret");
    private final RoleLogin login =
            new RoleLogin(issuer.verifier(TestIssuer.CLOCK), keys.ring(), TestIssuer.CLOCK, new SecureRandom());

    private AssumeRoleWithWebIdentityRequest.Builder request(String subject) {
        return AssumeRoleWithWebIdentityRequest.newBuilder()
                .setRoleArn(WORKER)
                .setRoleSessionName("pod")
                .setWebIdentityToken(issuer.token(subject) + "\n");
    }

    private SessionCredentials session(AssumeRoleWithWebIdentityRequest.Builder request) {
        return login.openSession(request.build()).join().getCredentials();
    }

    private Optional<CachedKey> find(String keyId, String token, Duration later) {
        return new SigningKeys(keys.ring(), Clock.offset(TestIssuer.CLOCK, later))
                .find(keyId, token)
                .join();
    }

    @Test
    void aSessionSignsAsItsRoleUntilItExpires() {
        SessionCredentials session = session(request("shop:a b"));

        CachedKey key = find(session.getAccessKeyId(), session.getSessionToken(), Duration.ofHours(1))
                .orElseThrow();

        assertThat(key.is(session.getSecretAccessKey().getBytes(StandardCharsets.US_ASCII)))
                .isTrue();
        assertThat(key.identity().arn()).isEqualTo(WORKER);
        assertThat(key.identity().sessionArn()).isEqualTo("arn:aws:sts::111111111111:assumed-role/worker/pod");
        assertThat(key.identity().credential()).isEqualTo("shop:a b");
        assertThatThrownBy(() -> find(session.getAccessKeyId(), session.getSessionToken(), Duration.ofMinutes(61)))
                .hasMessageContaining("expired");
    }

    @Test
    void theIssuersLimitShortensASession() {
        assertThat(session(request("shop:a").setDurationSeconds(43_200)).getExpiration())
                .isEqualTo(TestIssuer.NOW.plus(Duration.ofHours(2)).toEpochMilli());
    }

    @Test
    void aChangedSessionIsUnknown() {
        SessionCredentials session = session(request("shop:a"));
        String token = session.getSessionToken();
        for (int at = 0; at < token.length(); at++) {
            char[] changed = token.toCharArray();
            changed[at] = changed[at] == 'A' ? 'B' : 'A';

            assertThat(find(session.getAccessKeyId(), new String(changed), Duration.ZERO))
                    .isEmpty();
        }
        assertThat(find(TestKeys.ID, token, Duration.ZERO)).isEmpty();
        assertThat(find(session.getAccessKeyId(), "", Duration.ZERO)).isEmpty();
    }

    @Test
    void aSessionEndsWithItsRoleThoughAnotherTakesTheName() {
        SessionCredentials session = session(request("shop:a"));

        keys.withRole(ACCOUNT, "worker", "shop:*", "another secret");

        assertThat(find(session.getAccessKeyId(), session.getSessionToken(), Duration.ZERO))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"another, first", "test, second"})
    void aSessionEndsWhenItsIssuerIsRemovedOrReplaced(String name, String identity) {
        SessionCredentials session = session(request("shop:a"));

        SigningKeys afterRestart = new SigningKeys(keys.ringTrusting(name, identity), TestIssuer.CLOCK);

        assertThat(afterRestart
                        .find(session.getAccessKeyId(), session.getSessionToken())
                        .join())
                .isEmpty();
    }

    @Test
    void aRoleIsNoAccessKey() {
        assertThat(keys.ring().find(AccessKey.roleId(ACCOUNT, "worker")).join()).isEmpty();
    }

    @Test
    void aWrongSubjectAndAnUnknownRoleLookAlike() {
        Throwable wrongSubject = catchThrowable(() -> session(request("bank:a")));

        assertThat(Failures.error(wrongSubject).shape()).isEqualTo(ErrorShape.ACCESS_DENIED);
        assertThatThrownBy(() -> session(request("bank:a").setRoleArn(WORKER + "s")))
                .hasMessage(wrongSubject.getMessage());
    }

    @Test
    void whatCannotBeGrantedAsAskedIsRefused() {
        assertThatThrownBy(() -> session(request("shop:a").setPolicy("{}"))).hasMessageContaining("Policy");
        assertThatThrownBy(() -> session(request("shop:a").addPolicyArns(SessionPolicy.getDefaultInstance())))
                .hasMessageContaining("PolicyArns");
        assertThatThrownBy(() -> session(request("shop:a").setDurationSeconds(899)))
                .hasMessageContaining("900");
        assertThatThrownBy(() -> session(request("shop:a").setRoleSessionName("a b")))
                .hasMessageContaining("RoleSessionName");
    }

    @Test
    void aBearerNamesItsRoleOnlyIfSeveralFit() {
        String token = issuer.token("shop:a");
        assertThat(login.asBearer(token, "").join().arn()).isEqualTo(WORKER);

        keys.withRole(ACCOUNT, "auditor", "*:a", "secret").withRole(ACCOUNT, "banker", "bank:*", "secret");

        assertThatThrownBy(login.asBearer(token, "")::join).hasMessageContaining("several roles");
        assertThat(login.asBearer(token, "auditor").join().name()).isEqualTo("auditor");
        assertThat(login.asBearer(token, WORKER).join().name()).isEqualTo("worker");
        assertThatThrownBy(login.asBearer(token, "banker")::join).hasMessageContaining("Not authorized");
        assertThatThrownBy(login.asBearer(token, WORKER.replace("worker", "banker"))::join)
                .hasMessageContaining("Not authorized");
    }
}
