package io.sluice.cluster.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hashing;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.Launcher;
import io.sluice.cluster.harness.Ports;
import io.sluice.cluster.harness.TestHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.firehose.FirehoseClient;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Plants a known secret in each place that takes one, on a node with access keys, and lets all deliveries fail. Then
 * searches all that the node and the command line show and write. Everything runs by the launcher, under umask 022.
 */
@Tag("operations")
final class SecretsTest {
    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final String TOPIC = "arn:aws:sns:us-east-1:000000000000:alarms";
    private static final List<String> CALLED = List.of("/hook", "/handler", "/firehose");

    private final PlantedSecrets secrets = new PlantedSecrets();
    private final Map<String, String> environment = new HashMap<>();
    private final Launcher launcher = Launcher.forNodes(1, "secrets", environment);
    private final Path data = launcher.data();
    private final SearchedNode node = new SearchedNode(launcher, environment, secrets);
    private final QuotingServer server = new QuotingServer();
    private final ECKey issuer = new ECKeyGenerator(Curve.P_256).keyID("k").generate();
    private final String owner = "owner:" + secrets.plant("a chosen access key");
    private final String hookToken = secrets.plant("the token of a web hook");
    private final String handlerToken = secrets.plant("the token of a handler");
    private final String firehoseToken = secrets.plant("the token of Firehose's endpoint");
    private final String handlerKey =
            secrets.noteKey("the signing key of a handler", "whsec_" + base64(secrets.plant("a text")));

    /** The user's own files, which are not searched. */
    @TempDir
    private Path given;

    private String root = "";
    private String reader = "";
    private String hook = "";
    private String hookKey = "";

    SecretsTest() throws Exception {}

    @AfterEach
    void stop() throws IOException {
        server.close();
        launcher.run("down");
        launcher.deleteData();
    }

    @Test
    @Timeout(600)
    void aSecretIsShownOnce() throws Exception {
        startNode();
        plantInResources();
        plantInLogIns();
        failEveryDelivery();

        assertAll(
                this::searchAnswers,
                this::searchAwsAnswers,
                this::searchCommands,
                this::searchRefusals,
                node::searchProcesses);
        node.sluice(root, "certs " + data.resolve("certificates") + " --host 127.0.0.1");
        assertThat(node.sluice(root, "backup create " + data.resolve("backups")))
                .contains("keep a copy of", "sealing.key");
        node.sluice(root, "down");
        Files.move(data.resolve("n1/data"), data.resolve("original"));
        node.sluice(root, "backup restore " + data.resolve("backups") + " " + data.resolve("n1/data"));
        node.searchFiles();

        waitWithAnotherSealingFile();
        goOnWithTheRightOne();
        node.sluice(root, "down");
        node.searchFiles();
        findAPlantedLeak();
    }

    private void startNode() throws Exception {
        String at = "http://" + server.address();
        environment.put(TestHandler.ALLOWED_NETWORKS, TestHandler.LOOPBACK);
        environment.put(
                "SLUICE_TOPICS_SMTP_URL",
                "smtp://mailer@127.0.0.1:" + Ports.free(1).getFirst());
        environment.put("SLUICE_TOPICS_SMTP_PASSWORD_FILE", file("smtp", secrets.plant("the password of SMTP")));
        environment.put("SLUICE_TOPICS_SMS_URL", at + "/sms?key=" + secrets.plant("the token of the SMS gateway"));
        environment.put(
                "SLUICE_TOPICS_SMS_PASSWORD_FILE", file("sms", secrets.plant("the password of the SMS gateway")));
        environment.put("SLUICE_TOPICS_APNS_URL", at);
        environment.put("SLUICE_ENCRYPTION_KEY_FILE", file("data.keys", base64(secrets.plant("a data key"))));
        environment.put("SLUICE_TIER_LOCATION", data.resolve("tier").toString());
        environment.put("SLUICE_REMOTES", "[{name: far, region: us-east-1, profile: far, endpoint: '" + at + "'}]");
        environment.put(
                "SLUICE_FIREHOSE_BUCKETS",
                "[{name: far, location: 's3://lake/a', region: us-east-1, profile: far, s3Endpoint: '" + at + "'}]");
        environment.put("AWS_CONFIG_FILE", file("config", ""));
        environment.put(
                "AWS_SHARED_CREDENTIALS_FILE",
                file(
                        "credentials",
                        "[far]\naws_access_key_id = far\naws_secret_access_key = "
                                + secrets.plant("the key of a link and of S3")));
        environment.put(
                "SLUICE_ACCESS_ISSUERS",
                "[{name: ci, issuer: 'https://ci.invalid', audience: sluice, keysFile: '"
                        + file("issuer", new JWKSet(issuer).toString()) + "'}]");
        node.sluice("", "up --nodes 1 --access keys --port " + launcher.port());
        root = Files.readString(data.resolve("root.key")).strip();
        secrets.noteKey("the root key", root.substring(root.indexOf(':') + 1));
        secrets.noteKey("the sealing file", Files.readString(data.resolve("sealing.key")));
        node.sluice(root, "key create owner --allow '*' --credentials @" + file("owner", owner));
        JsonNode made = json(node.as(root)
                .call(
                        "Admin/CreateAccessKey",
                        "{name: 'reader', actions: ['*:Get*', '*:List*', '*:Describe*', '*:Browse*'],"
                                + " resources: ['*']}"));
        reader = made.at("/key/keyId").asText() + ":"
                + secrets.note("a generated access key", made.path("secret").asText());
    }

    private void plantInResources() throws Exception {
        environment.put("PASSWORD", secrets.plant("the password of a web hook"));
        environment.put("HOOK", hookToken);
        environment.put("OTHER_HOOK", secrets.plant("the token of another web hook"));
        environment.put("HANDLER", handlerToken);
        environment.put("SIGNING", handlerKey);
        environment.put("FIREHOSE", firehoseToken);
        environment.put("ACCESS", secrets.plant("the access key of Firehose's endpoint"));
        String resources = file("resources.yaml", """
                queues:
                  dead:
                  jobs:
                    attributes: {VisibilityTimeout: 1}
                    pipes: {work: {url: 'http://$at/handler?token=${HANDLER}', secret: '${SIGNING}'}}
                streams:
                  clicks:
                    policy: {Statement: [{Effect: Deny, Principal: '*', Action: 'kinesis:MergeShards', Resource: '*'}]}
                topics:
                  alarms:
                    subscriptions:
                      - protocol: http
                        endpoint: 'http://user:${PASSWORD}@$at/hook?token=${HOOK}'
                        attributes:
                          DeliveryPolicy: {healthyRetryPolicy: {numRetries: 100, minDelayTarget: 2, maxDelayTarget: 2}}
                      - {protocol: http, endpoint: 'http://user:${PASSWORD}@$at/hook?token=${OTHER_HOOK}'}
                      - {protocol: email, endpoint: somebody@example.com}
                      - {protocol: sms, endpoint: '+15550100'}
                firehose:
                  posted:
                    bucket: near
                    url: 'http://$at/firehose?token=${FIREHOSE}'
                    accessKey: '${ACCESS}'
                    intervalSeconds: 0
                  stored: {bucket: far, intervalSeconds: 0}
                  local: {bucket: near, intervalSeconds: 0}
                """.replace("$at", server.address()));
        node.sluice(owner, "apply " + resources);
        assertThat(node.sluice(owner, "apply " + resources)).isEqualTo("nothing to change\n");

        String template = file("hooks.yaml", """
                Parameters: {Token: {Type: String, NoEcho: true}}
                Resources:
                  T:
                    Type: AWS::SNS::Topic
                    Properties: {Subscription: [{Protocol: http, Endpoint: !Sub 'http://%s/other?t=${Token}'}]}
                Outputs: {Url: {Value: !Sub 'http://example.com/${Token}'}}
                """.formatted(server.address()));
        node.sluice(owner, "apply " + template + " --parameter Token=@" + file("token", secrets.plant("a parameter")));

        String pushKey =
                Base64.getEncoder().encodeToString(issuer.toPrivateKey().getEncoded());
        secrets.noteKey("a push credential", pushKey);
        assertThat(node.as(owner).call("Topic/CreatePlatformApplication", """
                {name: 'app', platform: 'APNS', attributes: {PlatformPrincipal: 'id', ApplePlatformTeamID: 't',
                 ApplePlatformBundleID: 'b',
                 PlatformCredential: '-----BEGIN PRIVATE KEY-----\\n%s\\n-----END PRIVATE KEY-----'}}
                """.formatted(pushKey)))
                .contains("app/APNS/app");
        node.attempt(owner, "queue pipe create dead link --from far:orders");
    }

    private void plantInLogIns() throws Exception {
        node.sluice(root, "role create deploy --issuer ci --subject job");
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k").build(),
                new JWTClaimsSet.Builder()
                        .issuer("https://ci.invalid")
                        .audience("sluice")
                        .subject("job")
                        .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                        .build());
        token.sign(new ECDSASigner(issuer));
        secrets.note("a role's token", token.getSignature().toString());
        assertThat(node.as(token.serialize()).call("Queue/ListQueues", "{}")).contains("jobs");
        JsonNode session = json(node.as(owner)
                .call(
                        "Identity/AssumeRoleWithWebIdentity",
                        "{roleArn: 'arn:aws:iam::000000000000:role/deploy', roleSessionName: 'run',"
                                + " webIdentityToken: '" + token.serialize() + "'}"));
        secrets.note(
                "the secret of a session",
                session.at("/credentials/secretAccessKey").asText());
        secrets.note(
                "the token of a session",
                session.at("/credentials/sessionToken").asText());
    }

    private void failEveryDelivery() throws Exception {
        await().atMost(WAIT).until(() -> server.requests("/hook").stream().anyMatch(this::isOfTheFirstHook));
        JsonNode confirmation = json(server.requests("/hook").stream()
                .filter(this::isOfTheFirstHook)
                .findFirst()
                .orElseThrow()
                .body());
        String token =
                secrets.note("a confirmation token", confirmation.path("Token").asText());
        hook = json(node.as(owner)
                        .call("Topic/ConfirmSubscription", "{topicArn: '%s', token: '%s'}".formatted(TOPIC, token)))
                .path("subscriptionArn")
                .asText();
        hookKey = secrets.noteKey(
                "the signing key of a web hook",
                json(attributesOfHook(owner)).at("/attributes/SigningSecret").asText());

        assertThat(node.as(owner).call("Topic/Publish", "{topicArn: 'alarms', message: 'fire'}"))
                .contains("messageId");
        assertThat(node.as(owner).call("Queue/SendMessage", "{queueUrl: 'jobs', messageBody: 'job'}"))
                .contains("messageId");
        for (String name : List.of("posted", "stored", "local")) {
            assertThat(node.as(owner)
                            .call(
                                    "Firehose/PutRecord",
                                    "{deliveryStreamName: '%s', record: {data: 'e30='}}".formatted(name)))
                    .contains("recordId");
        }
        await().atMost(WAIT).untilAsserted(() -> {
            assertThat(node.as(reader).call("Topic/ListDeliveryAttempts", "{subscriptionArn: '" + hook + "'}"))
                    .contains("cannot serve /hook?token=****");
            assertThat(node.as(reader).call("ConsumerGroup/ListPipes", "{sourceQueueName: 'jobs'}"))
                    .contains("answered 500");
            assertThat(node.as(reader).call("Firehose/DescribeDeliveryStream", "{deliveryStreamName: 'posted'}"))
                    .contains("cannot serve /firehose?token=****");
            assertThat(server.requests("/sms")).isNotEmpty();
            assertThat(server.requests("/lake")).isNotEmpty();
            assertThat(data.resolve("buckets/near")).isDirectoryRecursivelyContaining("glob:**/local-*");
        });
    }

    private boolean isOfTheFirstHook(QuotingServer.Request request) {
        return request.url().toString().endsWith(hookToken);
    }

    private void searchAnswers() throws Exception {
        List<Map<String, String>> resources = List.of(
                Map.of(),
                Map.of("queue_url", "jobs", "source_queue_name", "jobs", "kind", "queue", "name", "jobs"),
                Map.of("queue_url", "dead", "source_queue_name", "dead", "kind", "queue", "name", "dead"),
                Map.of(
                        "topic_arn",
                        TOPIC,
                        "resource_arn",
                        TOPIC,
                        "subscription_arn",
                        hook,
                        "kind",
                        "topic",
                        "name",
                        "alarms"),
                Map.of("stream_name", "clicks", "kind", "stream", "name", "clicks"),
                Map.of("delivery_stream_name", "posted", "kind", "firehose", "name", "posted"),
                Map.of("delivery_stream_name", "stored", "kind", "firehose", "name", "stored"),
                Map.of("platform_application_arn", TOPIC.replace("alarms", "app/APNS/app")));
        for (String key : List.of(reader, root)) {
            Map<String, String> answers = node.as(key).all(resources);
            assertThat(answers).hasSizeGreaterThan(100);
            answers.forEach(node::search);
        }
        String metrics = node.as(root).get("/metrics");
        assertThat(metrics).contains("jobs");
        node.search("metrics", metrics);
    }

    /** As on AWS, whoever may set a URL reads it back without its password. A key for reading does not. */
    private void searchAwsAnswers() {
        try (SnsClient sns =
                        node.aws(SnsClient.builder().httpClientBuilder(UrlConnectionHttpClient.builder()), reader);
                FirehoseClient firehose = node.aws(
                        FirehoseClient.builder().httpClientBuilder(UrlConnectionHttpClient.builder()), reader)) {
            node.search(
                    "SNS", sns.listSubscriptions() + " " + sns.getSubscriptionAttributes(r -> r.subscriptionArn(hook)));
            assertThat(urlOfFirehose(firehose)).endsWith("/firehose?token=****");
        }
        try (SnsClient sns = node.aws(SnsClient.builder().httpClientBuilder(UrlConnectionHttpClient.builder()), owner);
                FirehoseClient firehose = node.aws(
                        FirehoseClient.builder().httpClientBuilder(UrlConnectionHttpClient.builder()), owner)) {
            String shown = "http://user:****@" + server.address() + "/hook?token=" + hookToken;
            assertThat(sns.getSubscriptionAttributes(r -> r.subscriptionArn(hook))
                            .attributes())
                    .containsEntry("Endpoint", shown);
            assertThat(sns.listSubscriptions().subscriptions())
                    .anyMatch(one -> one.endpoint().equals(shown));
            assertThat(urlOfFirehose(firehose)).endsWith(firehoseToken);
            assertThatThrownBy(() -> sns.subscribe(
                            r -> r.topicArn(TOPIC).protocol("http").endpoint(shown)))
                    .hasMessageContaining("in place of a secret");
        }
    }

    private static String urlOfFirehose(FirehoseClient firehose) {
        return firehose.describeDeliveryStream(r -> r.deliveryStreamName("posted"))
                .deliveryStreamDescription()
                .destinations()
                .getFirst()
                .httpEndpointDestinationDescription()
                .endpointConfiguration()
                .url();
    }

    /** A change of another setting sends a URL back as it is listed. The last phase shows that it has stayed whole. */
    private void searchCommands() throws Exception {
        String exported = node.attempt(owner, "export 2>/dev/null").output();
        assertThat(exported).contains("kinesis:MergeShards", "token=${EXPORTED_jobs_work_url}");
        assertThat(node.sluice(owner, "apply " + file("exported.yaml", exported)))
                .isEqualTo("nothing to change\n");
        String changed = exported.replaceFirst("(?m)^( *)secret: ", "$1concurrency: 2\n$0")
                .replace("  posted:\n", "  posted:\n    retrySeconds: 3000\n");
        assertThat(node.sluice(owner, "apply " + file("changed.yaml", changed)))
                .contains("change pipe work", "change delivery stream posted");
        assertThat(node.attempt(owner, "apply " + file("moved.yaml", exported.replace("/handler?", "/elsewhere?")))
                        .output())
                .contains("needs its password or token");
        node.sluice(root, "status");
    }

    private void searchRefusals() throws Exception {
        String secret = secrets.plant("a refused value");
        for (List<String> call : List.of(
                List.of("Topic/Subscribe", "{topicArn: 'alarms', protocol: 'http', endpoint: 'http://u:$secret@a b/'}"),
                List.of(
                        "ConsumerGroup/CreatePipe",
                        "{sourceQueueName: 'dead', pipe: {pipeName: 'p', handler: {urls: ['http://u:$secret@h']}}}"),
                List.of("Admin/CreateAccessKey", "{name: 'k', keyId: 'k', secret: '$secret with blanks'}"),
                List.of(
                        "Firehose/CreateDeliveryStream",
                        "{deliveryStreamName: 'd', httpEndpointDestinationConfiguration: {endpointConfiguration:"
                                + " {url: 'ftp://h?$secret', accessKey: '$secret\\n'}}}"))) {
            node.search(
                    call.getFirst(),
                    node.as(owner).call(call.getFirst(), call.getLast().replace("$secret", secret)));
        }
        for (String key : List.of("owner:" + secret, secret, "a." + secret + ".b")) {
            node.search("a refused key", node.as(key).call("Queue/PurgeQueue", "{queueUrl: 'jobs'}"));
        }
        for (String setting : List.of(
                "topics: {smtpUrl: 'smtp://u:$secret@h'}",
                "topics: {smsUrl: http://h?$secret: ]",
                "tier: {location: 's3://key:$secret@lake'}",
                "tier: {location: 's3://lake', s3Endpoint: 'http://key:$secret@h'}")) {
            Commands.Result checked = launcher.with(Map.of())
                    .bash("\"$sluice-node\" --check-config --config "
                            + file("node.yaml", setting.replace("$secret", secret)));
            assertThat(checked.exitCode()).as(checked.output()).isNotZero();
            node.search(setting, checked.output());
        }
    }

    private void waitWithAnotherSealingFile() throws Exception {
        Files.move(data.resolve("sealing.key"), given.resolve("sealing.key"));
        server.forget();
        node.sluice(root, "up");
        node.sluice(root, "backup resume");

        assertThat(node.sluice(root, "status")).contains("wrong sealing file", "sealing.key by the original");
        assertThat(node.as(owner).call("Queue/ListQueues", "{}")).contains("another sealing file");
        String fresh = "fresh:" + secrets.plant("a key under the other file");
        node.sluice(root, "key create fresh --allow '*' --credentials @" + file("fresh", fresh));
        await().atMost(WAIT).untilAsserted(() -> {
            assertThat(launcher.log(1)).content().contains("wrong sealing file");
            assertThat(attributesOfHook(fresh)).contains("another sealing file");
            assertThat(node.as(fresh).call("ConsumerGroup/ListPipes", "{sourceQueueName: 'jobs'}"))
                    .contains("another sealing file");
            assertThat(node.as(fresh).call("Firehose/DescribeDeliveryStream", "{deliveryStreamName: 'posted'}"))
                    .contains("another sealing file");
        });
        CALLED.forEach(path -> assertThat(server.requests(path)).isEmpty());
        node.sluice(root, "key delete fresh");
    }

    private void goOnWithTheRightOne() throws Exception {
        node.sluice(root, "down");
        Files.copy(given.resolve("sealing.key"), data.resolve("sealing.key"), StandardCopyOption.REPLACE_EXISTING);
        node.sluice(root, "up");

        assertThat(node.sluice(root, "status")).doesNotContain("sealing");
        await().atMost(WAIT).untilAsserted(() -> {
            assertThat(server.requests("/hook"))
                    .anyMatch(one -> isOfTheFirstHook(one) && one.body().contains("fire") && isSigned(one, hookKey));
            assertThat(server.requests("/handler"))
                    .anyMatch(one -> one.url().toString().endsWith(handlerToken) && isSigned(one, handlerKey));
            assertThat(server.requests("/firehose"))
                    .anyMatch(one -> one.url().toString().endsWith(firehoseToken)
                            && one.headers().containsKey("x-amz-firehose-access-key"));
        });
        assertThat(attributesOfHook(owner)).contains(hookKey);
    }

    private static boolean isSigned(QuotingServer.Request request, String key) {
        String signed = request.headers().getFirst("webhook-id") + "."
                + request.headers().getFirst("webhook-timestamp") + "." + request.body();
        byte[] signature = Hashing.hmacSha256(Base64.getDecoder().decode(key.replace("whsec_", "")))
                .hashString(signed, StandardCharsets.UTF_8)
                .asBytes();
        return ("v1," + Base64.getEncoder().encodeToString(signature))
                .equals(request.headers().getFirst("webhook-signature"));
    }

    private void findAPlantedLeak() throws IOException {
        Path leak = Files.writeString(data.resolve("backups/leak"), base64("user:" + hookToken));
        Files.setPosixFilePermissions(leak, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(secrets.inFiles(data.resolve("backups"), List.of()))
                .containsExactly(leak + ": the token of a web hook");
        assertThat(node.openToOthers()).containsExactly(leak);
    }

    private String attributesOfHook(String key) throws Exception {
        return node.as(key).call("Topic/GetSubscriptionAttributes", "{subscriptionArn: '" + hook + "'}");
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(given.resolve(name), text).toString();
    }

    private static JsonNode json(String text) throws IOException {
        return JsonApi.JSON.readTree(text);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
