package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.DeliveryLoad;
import io.sluice.cluster.harness.Leaders;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.StreamQueue;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("storage")
@Timeout(1_000)
final class StreamQueuesTest extends DeliveryCluster {
    /** Ends only a script that hangs. The workers are bound by the CPU, and fail by themselves when they stall. */
    private static final Duration SCRIPT_TIME_MAX = Duration.ofMinutes(15);

    @ParameterizedTest
    @ValueSource(strings = {"settings", "leases", "large_records"})
    void boto(String check) {
        assertThat(run(check)).contains("all held");
    }

    @Test
    void eightWorkersShareAStreamThroughAReshardAndTheDeathOfALeader() {
        client.streams().createStream("shared", 2);
        DeliveryLoad.putNumbers(client, "shared", 0, 30_000);
        client.streams().reshard("shared", 4);
        client.streams().setOnDemand("shared", true);
        DeliveryLoad.putNumbers(client, "shared", 30_000, 60_000);
        NodeProcess leader = cluster.node(2);
        Leaders.gather(cluster, leader);
        CompletableFuture<String> workers = CompletableFuture.supplyAsync(() -> run("workers"));
        eventually().atMost(SCRIPT_TIME_MAX).until(() -> workers.isDone() || referenced("shared") > 25_000);
        operator.run("stream spread shared --dedicated 1");
        assertThat(client.streams().shards("shared")).hasSizeGreaterThan(6);
        leader.kill();
        DeliveryLoad.putNumbers(client, "shared", 60_000, 100_000);
        leader.start();
        cluster.awaitLed();
        Leaders.spread(cluster);
        System.out.println(workers.join());
        assertThat(workers.join()).contains("all held");
    }

    @Test
    void aTieredBacklogStaysInTheStreamButForAWindow() throws Exception {
        client.streams().createStream("tiered", 2);
        client.streams().setLocalRetention("tiered", Duration.ofSeconds(1));
        DeliveryLoad.putNumbers(client, "tiered", 0, 25_000);
        eventually()
                .until(() -> Metrics.of(cluster).sum("sluice_tier_stored_bytes") > 0
                        && Metrics.of(cluster).sum("sluice_tier_waiting_bytes") == 0);
        operator.run("firehose create tiered --stream tiered --bucket old --interval 5");
        try (StreamQueue queue = new StreamQueue(cluster, client, "tiered")) {
            eventually()
                    .during(Duration.ofSeconds(3))
                    .untilAsserted(() -> assertThat(referenced("tiered")).isBetween(10_000.0, 16_000.0));
            Set<String> taken = new HashSet<>();
            while (taken.size() < 25_000) {
                eventually().pollInterval(Duration.ofMillis(1)).until(() -> taken.addAll(queue.take()));
            }
            assertThat(taken).hasSize(25_000);
        }
        files("old/tiered").awaitNumbers(25_000);
    }

    private double referenced(String queue) throws InterruptedException {
        return Metrics.of(cluster).sum("sluice_pipe_items_total", "queue:" + queue, "delivered");
    }

    private String run(String check) {
        return AwsClients.python("stream_queues.py")
                .output(
                        SCRIPT_TIME_MAX,
                        Stream.concat(Stream.of(check), cluster.nodes().stream().map(cluster::httpAddress))
                                .toArray(String[]::new));
    }
}
