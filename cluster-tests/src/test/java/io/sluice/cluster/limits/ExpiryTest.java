package io.sluice.cluster.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.RelocateQueueRequest;
import io.sluice.api.v1.RelocationState;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.clients.AccessKeys;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.SharedCluster;
import io.sluice.cluster.harness.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Queues that expire, between accounts and tablets. Each test has accounts of its own. */
@Tag("faults")
final class ExpiryTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static final Map<String, String> EXPIRING = Map.of("ExpiresAfter", "5");
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final Cluster cluster = CLUSTER.get();

    @Test
    void aFullQueueExpiresAndFreesTheTopicOfAnotherAccount() throws InterruptedException {
        try (SluiceClient owner = clientOf("828200000001", "*");
                SluiceClient pod = clientOf("828200000002", "*")) {
            String topic = owner.topics().createTopic("changes");
            owner.topics().setAttribute(topic, "Policy", allowing("828200000002", "sns:Subscribe", topic));
            String policy = allowing("*", "sqs:SendMessage", "arn:aws:sqs:us-east-1:828200000002:pod");
            pod.queues().createQueue("pod", Map.of("MaximumMessages", "1", "Policy", policy), Map.of());
            String subscription = pod.topics().subscribe(topic, "pod", Map.of());
            pod.queues().send("pod", OutgoingMessage.of("fills it"));
            owner.topics().publish(topic, TopicMessage.of("waits"));
            assertThat(Topics.awaitAttempts(pod, subscription, 1).toString()).contains("the queue pod is full");
            double expired = Metrics.of(cluster).sum("sluice_queues_expired_total");

            pod.queues().setAttributes("pod", EXPIRING);

            await().atMost(DEADLINE)
                    .until(() -> owner.topics().subscriptions(topic).isEmpty());
            Topics.awaitDelivered(owner, topic);
            assertThat(pod.topics().subscriptions()).isEmpty();
            assertThat(pod.queues().listQueues("")).isEmpty();
            assertThat(pod.accounts().own().getAccount().getResources()).isZero();
            assertThat(Metrics.of(cluster).sum("sluice_queues_expired_total")).isGreaterThan(expired);
        }
    }

    @Test
    void aConsumerThatStartsJustAsItsQueueExpiresHasANewQueueAndSubscription() {
        try (SluiceClient pod = clientOf("828200000003", "*")) {
            String topic = pod.topics().createTopic("changes");
            pod.queues().createQueue("pod", EXPIRING, Map.of());
            String former = pod.topics().subscribe(topic, "pod", Map.of());
            await().atMost(DEADLINE).pollInterval(Duration.ofMillis(5)).until(() -> isGone(pod, "pod"));

            pod.queues().createQueue("pod");
            String subscription = pod.topics().subscribe(topic, "pod", Map.of("RawMessageDelivery", "true"));

            assertThat(subscription).isNotEqualTo(former);
            pod.topics().publish(topic, TopicMessage.of("arrives"));
            assertThat(Topics.bodies(pod, topic, "pod")).containsExactly("arrives");
        }
    }

    @Test
    void aQueueExpiresAfterARelocation() {
        try (SluiceClient client = clientOf("828200000004", "*", "sluice:*")) {
            client.queues().createQueue("pod", Map.of("ExpiresAfter", "15"), Map.of());

            var request = RelocateQueueRequest.newBuilder().setQueue("pod");

            // It may be on the first already.
            assertThat(IntStream.of(1, 2)
                            .anyMatch(tablet -> client.services()
                                    .call(
                                            PlacementServiceGrpc.getRelocateQueueMethod(),
                                            request.setTabletId(tablet).build())
                                    .hasRelocation()))
                    .isTrue();

            await().atMost(DEADLINE).until(() -> isGone(client, "pod"));
            assertThat(client.services()
                            .call(PlacementServiceGrpc.getDescribePlacementMethod())
                            .getRelocation()
                            .getState())
                    .isEqualTo(RelocationState.RELOCATION_STATE_COMPLETED);
        }
    }

    @Test
    void lettingAQueueExpireNeedsThePermissionToDeleteIt() {
        try (SluiceClient client = clientOf("828200000005", "sqs:CreateQueue", "sqs:SetQueueAttributes")) {
            client.queues().createQueue("own", Map.of("ExpiresAfter", "600"), Map.of());

            assertThatThrownBy(() -> client.queues().setAttributes("own", EXPIRING))
                    .hasMessageContaining("sqs:deletequeue");
            assertThatThrownBy(() -> client.queues().setAttributes("own", Map.of("ExpiresAfter", "4")))
                    .hasMessageContaining("ExpiresAfter");
            client.queues().setAttributes("own", Map.of("ExpiresAfter", "0"));
        }
    }

    private static boolean isGone(SluiceClient client, String queue) {
        try {
            client.queues().attributes(queue, List.of("ExpiresAfter"));
            return false;
        } catch (SluiceException.Rejected rejected) {
            assertThat(rejected.code()).isEqualTo("QueueDoesNotExist");
            return true;
        }
    }

    private static String allowing(String principal, String action, String arn) {
        return "{'Statement':[{'Effect':'Allow','Principal':{'AWS':'%s'},'Action':'%s','Resource':'%s'}]}"
                .formatted(principal, action, arn)
                .replace('\'', '"');
    }

    private SluiceClient clientOf(String account, String... actions) {
        return AccessKeys.client(cluster, AccessKeys.create(cluster, account, List.of(actions)));
    }
}
