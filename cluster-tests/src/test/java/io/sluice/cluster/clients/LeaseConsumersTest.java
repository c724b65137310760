package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import io.sluice.client.OutgoingRecord;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers of streams that keep their leases in tables with other expressions than the KCL's. */
@Tag("release")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class LeaseConsumersTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final int RECORDS_PER_RUN = 100;

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @ValueSource(strings = {"binder", "async-kinesis", "lifion"})
    void aKilledConsumerGoesOnFromItsCheckpoints(String name) throws IOException {
        CLUSTER.get().client().streams().createStream(name, 2);

        assertThat(run(name, 0)).hasSize(RECORDS_PER_RUN);
        assertThat(run(name, 1)).as("read after the restart").doesNotContain(0);
    }

    /** Puts in steps, so that the first records are checkpointed before the last are read. */
    private Set<Integer> run(String name, int run) throws IOException {
        Cluster cluster = CLUSTER.get();
        Set<Integer> seen = ConcurrentHashMap.newKeySet();
        ProcessBuilder command = command(name, cluster.httpAddress(cluster.node(run + 1)))
                .redirectError(cluster.directory().resolve(name + run + ".log").toFile());
        try (ConsumerProcess consumer = ConsumerProcess.start(
                command, record -> seen.add(record.path("number").asInt()))) {
            for (List<Integer> step : Lists.partition(
                    IntStream.range(run * RECORDS_PER_RUN, (run + 1) * RECORDS_PER_RUN)
                            .boxed()
                            .toList(),
                    25)) {
                cluster.client()
                        .streams()
                        .putAll(
                                name,
                                step.stream()
                                        .map(number ->
                                                OutgoingRecord.of("key-" + number, "{\"number\": " + number + "}"))
                                        .toList());
                await().atMost(Duration.ofMinutes(4))
                        .failFast(() -> !consumer.process().isAlive())
                        .untilAsserted(() -> assertThat(seen).containsAll(step));
            }
        }
        return seen;
    }

    private static ProcessBuilder command(String name, String endpoint) {
        Path sources = ForeignClient.root().resolve("src/test");
        return switch (name) {
            case "binder" ->
                Tools.command(
                        endpoint,
                        Map.of(),
                        "java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        Tools.path("binder") + ":" + Tools.path("binder") + "/*",
                        "tools.BinderConsumer",
                        endpoint,
                        name);
            case "lifion" ->
                Tools.command(
                        endpoint,
                        Map.of("NODE_PATH", Tools.path("node/node_modules").toString()),
                        "node",
                        sources.resolve("node/lifion_consumer.js"),
                        endpoint,
                        name);
            default ->
                Tools.command(
                        endpoint,
                        Map.of("PYTHONPATH", Tools.path("python").toString()),
                        "python3",
                        sources.resolve("python/async_kinesis_consumer.py"),
                        endpoint,
                        name);
        };
    }
}
