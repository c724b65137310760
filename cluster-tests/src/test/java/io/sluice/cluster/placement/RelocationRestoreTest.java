package io.sluice.cluster.placement;

import static io.sluice.cluster.harness.Relocations.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.Relocation;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Relocations;
import io.sluice.cluster.harness.Relocations.Step;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Restores backups that were taken while a queue with a topic and dead letters relocated back and forth. */
@Tag("operations")
final class RelocationRestoreTest {
    private static final String QUEUE = "orders";
    private static final String DEAD = "orders-dead";
    private static final Duration PAUSE = Duration.ofMillis(20);

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.ofThree();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final Relocations relocations = new Relocations(cluster);
    private final Path backups = cluster.directory().resolve("backups");

    /** By body. */
    private final Map<String, Instant> acknowledged = new ConcurrentHashMap<>();

    /** When each step was last seen. */
    private final Map<Step, Instant> seen = new ConcurrentHashMap<>();

    /** The same at the beginning of the last backup. */
    private final Map<Step, Instant> moments = new EnumMap<>(Step.class);

    @Test
    @Timeout(900)
    void everyRestoreHasOneWholeQueue() throws IOException {
        Instant lastBackup = backUpWhileRelocating();
        cluster.nodes().forEach(NodeProcess::kill);

        try (Cluster restored = operator.restore(backups.toString(), ClusterPlan.ofOne())) {
            assertWhole(restored, lastBackup);
        }
        for (Instant moment : moments.values()) {
            try (Cluster restored = operator.restore(backups + " --time " + moment, ClusterPlan.ofOne())) {
                assertWhole(restored, moment);
            }
        }
        assertWholeInParts("", lastBackup);
        Instant handOver = Objects.requireNonNull(moments.get(Step.HANDING_OVER));
        assertWholeInParts(" --time " + handOver, handOver);
    }

    /** Returns when the last backup began. */
    private Instant backUpWhileRelocating() {
        try (SluiceClient client = cluster.client();
                Repeaters load = new Repeaters()) {
            startLoad(client, load);
            // A tablet that is still being founded would make the backup incomplete.
            relocations.complete(request(QUEUE, true));
            try (Repeaters relocating = new Repeaters()) {
                relocating.start(Duration.ZERO, number -> relocateAndWatch(number % 2 == 0));
                operator.run("backup create " + backups);
                Instant first = Instant.now();
                await("every step after the first backup")
                        .atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2))
                        .until(() -> Stream.of(Step.values())
                                .allMatch(step -> seen.getOrDefault(step, first).isAfter(first)));
                moments.putAll(seen);
                Instant last = Instant.now();
                operator.run("backup create " + backups);
                relocating.finish();
                load.finish();
                return last;
            }
        }
    }

    private void startLoad(SluiceClient client, Repeaters load) {
        client.queues().createQueue(DEAD);
        client.queues().createQueue(QUEUE, Map.of("RedrivePolicy", Requests.redrivePolicy(DEAD, 1)), Map.of());
        client.topics().createTopic(QUEUE);
        client.topics().subscribe(QUEUE, QUEUE, Map.of("RawMessageDelivery", "true"));
        load.start(PAUSE, number -> {
            client.queues().send(QUEUE, OutgoingMessage.of("sent " + number));
            acknowledged.put("sent " + number, Instant.now());
        });
        load.start(PAUSE, number -> {
            client.topics().publish(QUEUE, TopicMessage.of("published " + number));
            acknowledged.put("published " + number, Instant.now());
        });
        ReceiveOptions failing = ReceiveOptions.upTo(1).withVisibility(Duration.ZERO);
        load.start(PAUSE.multipliedBy(2), _ -> client.queues().receive(QUEUE, failing));
    }

    private void relocateAndWatch(boolean dedicated) {
        Relocation begun = relocations.begin(request(QUEUE, dedicated)).orElseThrow();
        seen.put(Step.RECORDED, Instant.now());
        for (Step step : EnumSet.range(Step.COPYING, Step.ENDED)) {
            seen.put(Step.of(relocations.awaitStep(begun, step)), Instant.now());
        }
        relocations.awaitCompleted(begun);
    }

    private void assertWholeInParts(String options, Instant point) throws IOException {
        try (Cluster restored =
                Cluster.prepare(ClusterPlan.ofThree(), cluster.directory().resolve("parts"), "r")) {
            for (int part = 1; part <= 3; part++) {
                operator.run("backup restore %s %s --part %d/3%s"
                        .formatted(backups, restored.node(part).dataDirectory(), part, options));
            }
            new Operator(restored).awaitSettled();
            assertWhole(restored, point);
        }
    }

    /** A message on its way to the dead letters may be restored in both queues, but in neither twice. */
    private void assertWhole(Cluster restored, Instant point) {
        Relocations again = new Relocations(restored);
        assertThat(Step.of(again.last())).isEqualTo(Step.ENDED);
        System.out.println("restored to " + point + ": " + again.last().getState() + " "
                + again.last().getDetail());
        try (SluiceClient client = restored.client()) {
            assertThat(client.queues().listQueues(QUEUE)).hasSize(2);
            // Each relocation also waits until the dead letters that are on their way have arrived.
            for (boolean dedicated : List.of(true, false, true)) {
                again.complete(request(QUEUE, dedicated));
            }
            client.queues().setAttributes(QUEUE, Map.of("RedrivePolicy", ""));
            client.topics().publish(QUEUE, TopicMessage.of("afterwards"));
            List<String> waiting = Topics.bodies(client, QUEUE, QUEUE);
            List<String> dead = Topics.bodies(client, QUEUE, DEAD);
            assertThat(waiting).doesNotHaveDuplicates().contains("afterwards");
            assertThat(dead).doesNotHaveDuplicates().isNotEmpty();
            Map<String, Instant> missing = new TreeMap<>(acknowledged);
            missing.values().removeIf(time -> !time.isBefore(point));
            Stream.concat(waiting.stream(), dead.stream()).forEach(missing::remove);
            assertThat(missing).as("lost before %s", point).isEmpty();
        }
    }
}
