package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Suppliers;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.bench.fanout.FanoutLoad;
import io.sluice.client.bench.fanout.FanoutOptions;
import io.sluice.client.bench.fanout.FanoutResult;
import io.sluice.client.bench.fanout.WebhookTarget;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Topics;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.opentest4j.TestAbortedException;
import software.amazon.awssdk.services.sns.SnsClient;

/** Topics deliver to real servers of each protocol. Delivery is at least once, so what arrives is compared as a set. */
@Tag("tools")
@Timeout(600)
final class OutsideDeliveryTest {
    private static final Supplier<OutsideServers> OUTSIDE = Suppliers.memoize(OutsideDeliveryTest::startServers);
    private static final String TEXT = "Grüße \"世界\" 😀";

    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> OUTSIDE.get().plan());

    private final OutsideServers outside = OUTSIDE.get();
    private final Cluster cluster = CLUSTER.get();
    private final String node = cluster.httpAddress(cluster.node(1));
    private final SluiceClient client = cluster.client();
    private final TopicClient topics = client.topics();

    private static OutsideServers startServers() {
        try {
            return new OutsideServers(Path.of("target", "outside").toAbsolutePath());
        } catch (TestAbortedException skipped) {
            throw skipped;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterAll
    static void stopServers() throws IOException {
        OUTSIDE.get().close();
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void stockValidatorsAcceptBothSignatureVersions() {
        outside.node = node;
        assertThat(AwsClients.javaScript("webhook_validator.js")
                        .output(node, URI.create(outside.url()).getAuthority(), outside.certificate.toString()))
                .contains("version 1 is valid", "version 2 is valid");
    }

    @Test
    void aFailingEndpointIsRetriedThenDeadLetteredThenSentAgain() throws Exception {
        topics.createTopic("hooks");
        client.queues().createQueue("undelivered");
        String arn = topics.subscribe(
                "hooks",
                "https",
                outside.url() + "/hook/raw",
                Map.of(
                        "RawMessageDelivery",
                        "true",
                        "RedrivePolicy",
                        "{\"deadLetterTargetArn\":\"undelivered\"}",
                        "DeliveryPolicy",
                        "{\"healthyRetryPolicy\":{\"numRetries\":2,\"minDelayTarget\":1,\"maxDelayTarget\":1}}"));
        topics.publish("hooks", TopicMessage.of("before the confirmation"));
        eventually(() -> assertThat(topics.attempts(arn)).anyMatch(attempt -> attempt.status() == 200));
        int before = topics.attempts(arn).size();
        follow(new ObjectMapper()
                .readTree(outside.hooked.get(0).contentUtf8())
                .path("SubscribeURL")
                .asText());
        outside.status = 500;
        String id = topics.publish("hooks", TopicMessage.of(TEXT)).messageId();
        Topics.awaitAttempts(client, arn, before + 3);
        assertThat(topics.subscriptionAttributes(arn))
                .containsEntry("DeliveriesFailed", "1")
                .containsKey("LastDeliveryError");
        assertThat(Topics.bodies(client, "hooks", "undelivered")).containsExactly(TEXT);
        outside.status = 200;
        assertThat(topics.redeliver(arn, Instant.EPOCH)).isOne();
        assertThat(Topics.awaitAttempts(client, arn, before + 4))
                .filteredOn(attempt -> attempt.messageId().equals(id))
                .map(attempt -> attempt.attempt() + " " + attempt.outcome())
                .containsExactly("1 RETRYING", "2 RETRYING", "3 FAILED", "1 DELIVERED");
        assertThat(outside.hooked)
                .filteredOn(request -> request.headers().contains("x-amz-sns-rawdelivery"))
                .map(request -> request.headers().get("x-amz-sns-message-id") + request.contentUtf8())
                .containsOnly(id + TEXT);
    }

    @Test
    void emailKeepsItsTextAndEndsByItsLink() throws Exception {
        topics.createTopic("news", Map.of("DisplayName", "Läden <all>, \"x\""), Map.of());
        topics.subscribe("news", "email", "reader@example.org", Map.of());
        follow(lastLine(mail("Subscription Confirmation")));
        String subject = "=?UTF-8?B?eA==?= " + TEXT;
        topics.publish("news", TopicMessage.of(TEXT + "\r\n.\r\nQUIT").withSubject(subject));
        MimeMessage mail = mail(subject);
        assertThat(mail.getFrom()).hasSize(1);
        assertThat((String) mail.getContent()).startsWith(TEXT + "\r\n.\r\nQUIT");
        follow(lastLine(mail));
        assertThat(lastLine(mail("Unsubscribe Confirmation"))).contains("Action=ConfirmSubscription");
    }

    @Test
    void smsGoesBySmpp() {
        topics.createTopic("alerts", Map.of("DisplayName", "shop"), Map.of());
        topics.subscribe("alerts", "sms", "+1-555-555-0100", Map.of());
        topics.publish("alerts", TopicMessage.of("sold out"));
        topics.publishDirect("+15555550101", TEXT.repeat(20));
        eventually(() -> assertThat(outside.sms.received)
                .containsOnly("Sluice 15555550100 SHOP> sold out", "Sluice 15555550101 " + TEXT.repeat(20)));
    }

    @Test
    void pushReachesDevicesAndDisablesThoseThatAreGone() {
        String topic = topics.createTopic("offers");
        List<String> gone = new ArrayList<>();
        try (SnsClient sns = JavaSdk.sync(SnsClient.builder(), node)) {
            for (String platform : List.of("APNS", "GCM")) {
                String application = sns.createPlatformApplication(request ->
                                request.name("shop").platform(platform).attributes(outside.push.attributes(platform)))
                        .platformApplicationArn();
                UnaryOperator<String> device = token -> sns.createPlatformEndpoint(request ->
                                request.platformApplicationArn(application).token(token))
                        .endpointArn();
                topics.subscribe(topic, "application", device.apply("abc1"), Map.of());
                gone.add(device.apply("dead"));
            }
            sns.publish(request -> request.topicArn(topic)
                    .messageStructure("json")
                    .message("{\"default\":\"sale\",\"GCM\":\"{\\\"notification\\\":{\\\"body\\\":\\\"Sale\\\"}}\"}"));
            gone.forEach(arn -> topics.publishDirect(arn, "hello"));
            eventually(() -> assertThat(outside.push.received)
                    .containsOnly(
                            "{\"aps\":{\"alert\":\"sale\"}}",
                            "{\"message\":{\"notification\":{\"body\":\"Sale\"},\"token\":\"abc1\"}}"));
            eventually(() -> assertThat(gone)
                    .map(arn -> sns.getEndpointAttributes(request -> request.endpointArn(arn))
                            .attributes()
                            .get("Enabled"))
                    .containsOnly("false"));
        }
    }

    @Test
    void hooksMissNothingWhileNodesArePausedAndKilled() throws Exception {
        try (FanoutLoad load = FanoutLoad.start(
                new WebhookTarget(client, "127.0.0.1", 3, 1), new FanoutOptions(1, 2, 512, 20, 0, 600, 120, true))) {
            Runnable progress = () -> {
                long wanted = load.acknowledged() + 20;
                eventually(() -> assertThat(load.acknowledged()).isGreaterThan(wanted));
            };
            cluster.nodes().forEach(paused -> paused.whilePaused(progress));
            cluster.nodes().forEach(NodeProcess::kill);
            cluster.nodes().forEach(NodeProcess::start);
            progress.run();
            load.stop();
            FanoutResult result = load.await(line -> {});
            System.out.println("hooks: " + result.acknowledged() + " acknowledged, " + result.faults());
            assertThat(result.isClean()).as("%s", result).isTrue();
        }
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    private MimeMessage mail(String subject) {
        return Awaitility.await(subject)
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(
                        () -> {
                            for (MimeMessage mail : outside.mail.getReceivedMessages()) {
                                if (mail.getSubject().equals(subject)) {
                                    return Optional.of(mail);
                                }
                            }
                            return Optional.<MimeMessage>empty();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private static String lastLine(MimeMessage mail) throws Exception {
        return ((String) mail.getContent()).strip().replaceFirst("(?s).*\n", "");
    }

    private void follow(String link) throws Exception {
        assertThat(Topics.visit(link.replace(outside.url(), node))).isEqualTo(200);
    }

    private static void eventually(Runnable assertion) {
        Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(assertion::run);
    }
}
