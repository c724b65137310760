package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.sluice.api.v1.AccessKeyInfo;
import io.sluice.api.v1.CreateRoleRequest;
import io.sluice.api.v1.DeleteRoleRequest;
import io.sluice.api.v1.RoleServiceGrpc;
import io.sluice.client.ClientConfig;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.TokenFile;
import io.sluice.client.cli.admin.KeyCommands;
import io.sluice.cluster.clients.BehaviourRun.Program;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our four clients with the tokens of an issuer of this test's. {@code PackagesTest} has AWS's SDKs and Kubernetes. */
@Tag("tools")
final class TokenLoginTest {
    private static final Path KEYS = Path.of("target", "token-login-keys.json").toAbsolutePath();
    private static final ECKey KEY = publishKey();
    private static final List<String> ALL = List.of("*");
    private static final Duration SHORT_LIFE = Duration.ofSeconds(15);

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> ClusterPlan.ofOne()
            .withKeys(AccessKeys.rootKey())
            .with(
                    "SLUICE_ACCESS_ISSUERS",
                    "[{name: test, issuer: 'https://issuer.test', audience: sluice, keysFile: " + KEYS + "}]"));

    @AutoClose
    private final SluiceClient admin = AccessKeys.client(CLUSTER.get(), AccessKeys.create(CLUSTER.get(), "", ALL));

    @TempDir
    private Path folder;

    private static ECKey publishKey() {
        try {
            ECKey key = new ECKeyGenerator(Curve.P_256).generate();
            Files.writeString(KEYS, new JWKSet(key).toString());
            return key;
        } catch (JOSEException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private Path writeToken(String subject, Instant expiry) throws JOSEException, IOException {
        SignedJWT token = new SignedJWT(
                new JWSHeader(JWSAlgorithm.ES256),
                new JWTClaimsSet.Builder()
                        .issuer("https://issuer.test")
                        .audience("sluice")
                        .subject(subject)
                        .claim("exp", expiry.getEpochSecond())
                        .build());
        token.sign(new ECDSASigner(KEY));
        return Files.writeString(folder.resolve("token"), token.serialize() + "\r\n");
    }

    private void createRole(String name, String subject, List<String> actions) {
        createRole(name, "test", subject, actions);
    }

    private void createRole(String name, String issuer, String subject, List<String> actions) {
        var request = CreateRoleRequest.newBuilder()
                .setName(name)
                .setIssuer(issuer)
                .addSubjects(subject)
                .addAllActions(actions)
                .addAllResources(ALL)
                .build();
        admin.services().call(RoleServiceGrpc.getCreateRoleMethod(), request);
    }

    private SluiceClient clientWith(Path token) {
        return SluiceClient.open(
                ClientConfig.of(List.of(CLUSTER.get().endpoints().get(0).address()))
                        .withToken(new TokenFile(token, "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PYTHON", "GO", "TYPESCRIPT", BehaviourRun.JAVA})
    void workersAndMembersOutliveTheirFirstToken(String language) throws JOSEException, IOException {
        createRole(language, language, ALL);
        createRole(language + "-other", language, List.of("sns:*"));
        try (BehaviourRun run = new BehaviourRun(CLUSTER.get(), admin, language)) {
            String name = run.createStream(1);
            Instant expiry = Instant.now().plus(SHORT_LIFE);
            run.setVariable("SLUICE_TOKEN_FILE", writeToken(language, expiry).toString());
            run.setVariable("SLUICE_ROLE", language);
            run.send(name, List.of("hang"));
            Program worker = run.start("work", name, 2, 0);
            Program member = run.start("member", name, 0);
            worker.awaitSaid("begin", 1);

            writeToken(language, expiry.plus(Duration.ofHours(1)));
            // A node checks the caller of a stream every few seconds.
            await().atMost(BehaviourRun.PATIENCE).until(() -> Instant.now().isAfter(expiry.plusSeconds(4)));
            run.send(name, List.of("next"));
            admin.streams().put(name, OutgoingRecord.of("key", "record"));

            assertThat(worker.awaitSaid("end", 1)).containsExactly("next");
            assertThat(member.awaitSaid("record", 1)).hasSize(1);
            assertThat(worker.said("begin")).containsExactly("hang", "next");
            assertThat(worker.said("cancelled")).isEmpty();
        }
    }

    @Test
    void aRoleAllowsItsScopeAndWhatPoliciesGrantItUntilItIsDeleted() throws JOSEException, IOException {
        createRole("reader", "reader", List.of("sqs:GetQueueAttributes"));
        admin.queues().createQueue("granted");
        try (SluiceClient client = clientWith(writeToken("reader", Instant.now().plusSeconds(600)))) {
            assertThatThrownBy(() -> client.queues().send("granted", OutgoingMessage.of("m")))
                    .hasMessageContaining("role/reader is not authorized");

            admin.queues().setAttributes("granted", Map.of("Policy", """
                    {"Statement": [{"Effect": "Allow", "Action": "sqs:SendMessage", "Resource": "*",
                                    "Principal": {"AWS": "arn:aws:iam::000000000000:role/reader"}}]}"""));
            await().ignoreExceptions().untilAsserted(() -> client.queues().send("granted", OutgoingMessage.of("m")));
            assertThat(KeyCommands.list(admin)).map(AccessKeyInfo::getName).doesNotContain("reader");

            var request = DeleteRoleRequest.newBuilder().setName("reader").build();
            admin.services().call(RoleServiceGrpc.getDeleteRoleMethod(), request);

            assertThatThrownBy(() -> client.queues().send("granted", OutgoingMessage.of("m")))
                    .hasMessageContaining("no such role");
            assertThat(admin.services()
                            .call(RoleServiceGrpc.getListRolesMethod())
                            .getRolesList())
                    .noneMatch(role -> role.getArn().endsWith("/reader"));
        }
    }

    @Test
    void anExpiredTokenIsRefusedByNameAndIsNotLogged() throws JOSEException, IOException {
        Path token = writeToken("late", Instant.now().minusSeconds(1));
        try (SluiceClient client = clientWith(token)) {
            assertThatThrownBy(() -> client.queues().listQueues(""))
                    .isInstanceOfSatisfying(
                            SluiceException.Rejected.class,
                            refused -> assertThat(refused.code()).isEqualTo("ExpiredTokenException"));
        }
        Awaitility.await()
                .untilAsserted(() -> assertThat(CLUSTER.get().nodes().get(0).log())
                        .content()
                        .contains("token expired")
                        .doesNotContain("eyJ"));
    }

    @Test
    void aRoleNeedsAKnownIssuer() {
        assertThatThrownBy(() -> createRole("typo", "tset", "*", ALL)).hasMessageContaining("which has [test]");
    }
}
