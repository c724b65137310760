package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.AccountUsage;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Topics;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What waits at a limit, which format 12 brought: a topic and a pipe behind a full queue, and the senders of an account
 * that has reached its quota.
 */
record StoredLimits(Cluster cluster, SluiceClient client) {
    private static final String FULL = "halfway-full";
    private static final String ROOMY = "halfway-roomy";
    private static final String PROBED = "halfway-probed";
    private static final String TOPIC = "halfway-topic";
    private static final String STREAM = "halfway-blocked";
    private static final String FILLING = "fills the queue";
    private static final String PUBLISHED = "published";
    private static final String PIPED = "piped";

    void store() {
        new Operator(cluster).run("account set default --resources 1000 --long-polls 500 --queue-bytes 1G");
        cluster.createQueue(FULL, Map.of("MaximumMessages", "1"));
        cluster.createQueue(ROOMY, Map.of());
        cluster.createQueue(PROBED, Map.of());
        client.queues().send(FULL, OutgoingMessage.of(FILLING));

        client.topics().createTopic(TOPIC);
        client.topics().subscribe(TOPIC, FULL, Map.of("RawMessageDelivery", "true"));
        client.topics().subscribe(TOPIC, ROOMY, Map.of("RawMessageDelivery", "true"));
        client.topics().publish(TOPIC, TopicMessage.of(PUBLISHED));

        PipeClient.Source stream = PipeClient.Source.ofStream(STREAM);
        client.streams().createStream(STREAM, 1);
        client.streams().put(STREAM, OutgoingRecord.of("key", PIPED));
        client.pipes().create(stream, PipeClient.Definition.toQueue("fill", FULL));
        await().atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> Topics.depth(client, ROOMY) == 1
                        && !client.pipes().list(stream).get(0).lastError().isEmpty());
    }

    /** From now on the cluster refuses all senders. */
    void reachQuota() {
        new Operator(cluster).run("account set " + account().getAccount() + " --bytes 1K");
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> account().getOverQuota());
    }

    /** Checks that senders are refused, and then admits them again. */
    void liftQuota() {
        assertThat(account().getQuota().getBytes()).isEqualTo(1_024);
        assertThatThrownBy(this::probe).hasMessageContaining("quota");
        new Operator(cluster).run("account set " + account().getAccount() + " --bytes 1G");
        await().atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptionsInstanceOf(SluiceException.class)
                .untilAsserted(this::probe);
    }

    private void probe() {
        client.queues().send(PROBED, OutgoingMessage.of("probe"));
    }

    private AccountUsage account() {
        return client.accounts().list().getAccounts(0);
    }

    SortedMap<String, Object> described() {
        SortedMap<String, Object> all = new TreeMap<>();
        all.put("quota", account().getEffectiveQuota());
        for (String queue : List.of(FULL, ROOMY)) {
            all.put(queue + " attributes", client.queues().attributes(queue, List.of("All")));
        }
        return all;
    }

    void resume() {
        assertThatThrownBy(() -> client.queues().send(FULL, OutgoingMessage.of("one too many")))
                .hasMessageContaining("MaximumMessages");
        client.queues().setAttributes(FULL, Map.of("MaximumMessages", "10"));
    }

    /** The full queue catches up, and the other subscriber gets nothing again. */
    void assertFinished() {
        await().atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptionsInstanceOf(SluiceException.class)
                .until(() ->
                        client.consumerGroups().describe(STREAM, "pipe:fill").lagRecords() == 0);
        assertThat(Topics.drain(client, TOPIC, FULL))
                .map(ReceivedMessage::body)
                .containsExactlyInAnyOrder(FILLING, PUBLISHED, PIPED);
        assertThat(Topics.bodies(client, TOPIC, ROOMY)).containsExactly(PUBLISHED);
        assertThat(client.queues().attributes(FULL, List.of("All"))).containsEntry("ApproximateNumberOfBytes", "0");
    }
}
