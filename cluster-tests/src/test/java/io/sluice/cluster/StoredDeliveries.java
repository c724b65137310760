package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.RoleInfo;
import io.sluice.api.v1.RoleServiceGrpc;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.DeliveredFiles;
import io.sluice.cluster.harness.DeliveryLoad;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.StopSignal;
import io.sluice.cluster.harness.StreamQueue;
import io.sluice.cluster.harness.TestHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a cluster stores since format 10: a delivery stream, a queue on a stream, a handler's pipe, and a role. */
record StoredDeliveries(Cluster cluster, SluiceClient client, Path directory) {
    private static final String STREAM = "kept-numbers";
    private static final String DELIVERY = "kept-delivery";
    private static final String QUEUE = "kept-jobs";
    private static final String PIPE = "work";
    private static final String JOB = "a waiting job";
    static final String BUCKETS = "buckets";
    private static final int RECORDS_DONE = 2;
    private static final int RECORDS = 5;

    /** With the buckets in this directory. Nobody logs in, so the issuer's file of keys need not exist. */
    static ClusterPlan configure(ClusterPlan plan, Path directory) {
        return plan.with("SLUICE_FIREHOSE_DIRECTORY", directory.resolve(BUCKETS).toString())
                .with(TestHandler.ALLOWED_NETWORKS, TestHandler.LOOPBACK)
                .with(
                        "SLUICE_ACCESS_ISSUERS",
                        "[{name: test, issuer: 'https://issuer.test', audience: sluice, keysFile: '%s'}]"
                                .formatted(directory.resolve("issuer.json")));
    }

    /** Leaves each delivery with work that is yet to be done. */
    void store() throws IOException {
        Operator operator = new Operator(cluster);
        client.streams().createStream(STREAM, 1);
        operator.run("firehose create %s --stream %s --bucket lake --interval 0".formatted(DELIVERY, STREAM));
        DeliveryLoad.putNumbers(client, STREAM, 0, RECORDS_DONE);
        files().awaitNumbers(RECORDS_DONE);
        try (StreamQueue queue = new StreamQueue(cluster, client, STREAM)) {
            take(queue, RECORDS_DONE);
        }
        pause(client, DELIVERY);
        DeliveryLoad.putNumbers(client, STREAM, RECORDS_DONE, RECORDS);
        client.firehose().putSchema("kept.numbers", "n bigint", false);

        cluster.createQueue(QUEUE, Map.of("Extensions", "true"));
        try (TestHandler handler = startHandler()) {
            operator.run("queue pipe create %s %s --url %s".formatted(QUEUE, PIPE, handler.url()));
            operator.run("queue pipe pause %s %s".formatted(QUEUE, PIPE));
        }
        operator.run("role create kept-role --issuer test --subject repo:shop/* --allow sqs:* --on *");
        client.queues().send(QUEUE, OutgoingMessage.of(JOB));
        assertThat(files().lines()).hasSize(RECORDS_DONE);
    }

    static void pause(SluiceClient client, String delivery) {
        client.firehose().setPaused(delivery, true);
        awaitPauses();
    }

    /** Nothing tells when the node that runs a pipe has heard of its pause, which takes about a second. */
    static void awaitPauses() {
        new StopSignal().within(Duration.ofSeconds(5));
    }

    SortedMap<String, Object> described() {
        PipeClient.Source queue = new PipeClient.Source("", QUEUE);
        SortedMap<String, Object> all = new TreeMap<>();
        all.put("delivery stream", client.firehose().describe(DELIVERY));
        all.put("schemas", client.firehose().schemas());
        all.put(
                "handler",
                client.pipes().list(queue).get(0).definition().handler().orElseThrow());
        all.put("handler's secret", client.pipes().signingSecret(queue, PIPE).orElseThrow());
        all.put(
                "roles",
                client.services().call(RoleServiceGrpc.getListRolesMethod()).getRolesList().stream()
                        .map(StoredDeliveries::asRecorded)
                        .toList());
        return all;
    }

    /** The recorded answers have these names for the fields. */
    private static Map<String, Object> asRecorded(RoleInfo role) {
        return Map.of(
                "arn", role.getArn(),
                "grant.issuer", role.getIssuer(),
                "grant.subjects", role.getSubjectsList(),
                "grant.actions", role.getActionsList(),
                "grant.resources", role.getResourcesList(),
                "created", Instant.ofEpochMilli(role.getCreatedTimestamp()),
                "lastUsed", Optional.of(role.getLastUsedTimestamp()).filter(millis -> millis != 0));
    }

    /** Resumes the deliveries. Each does what was left, and repeats nothing. */
    void assertResumed() throws IOException {
        Operator operator = new Operator(cluster);
        client.firehose().setPaused(DELIVERY, false);
        files().awaitNumbers(RECORDS);
        try (StreamQueue queue = StreamQueue.open(cluster, STREAM)) {
            assertThat(take(queue, RECORDS - RECORDS_DONE)).containsExactlyInAnyOrder("2", "3", "4");
        }
        try (TestHandler handler = startHandler()) {
            operator.run("queue pipe set %s %s --url %s".formatted(QUEUE, PIPE, handler.url()));
            operator.run("queue pipe resume %s %s".formatted(QUEUE, PIPE));
            await().atMost(Cluster.HEALTHY_WITHIN)
                    .untilAsserted(() -> assertThat(handler.requests())
                            .map(TestHandler.Request::body)
                            .contains(JOB));
            operator.run("queue pipe pause %s %s".formatted(QUEUE, PIPE));
        }
    }

    private DeliveredFiles files() {
        return new DeliveredFiles(directory.resolve(BUCKETS).resolve("lake").resolve(DELIVERY));
    }

    private static TestHandler startHandler() throws IOException {
        return TestHandler.started(request -> new TestHandler.Response(200, ""));
    }

    private static List<String> take(StreamQueue queue, int count) {
        List<String> taken = new ArrayList<>();
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> {
            taken.addAll(queue.take());
            return taken.size() >= count;
        });
        return taken;
    }
}
