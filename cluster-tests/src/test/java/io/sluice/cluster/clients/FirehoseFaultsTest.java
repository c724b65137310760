package io.sluice.cluster.clients;

import static io.sluice.cluster.clients.DeliveryCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.cluster.clients.StoreProxy.Step;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.DeliveredFiles;
import io.sluice.cluster.harness.DeliveryLoad;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.S3Server;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Deliveries to SeaweedFS and to a directory, by nodes with 640 MB of heap, while nodes and stores fail. */
@Tag("storage")
@Timeout(600)
final class FirehoseFaultsTest {
    private static final int ROUND = 10_000;
    private static final List<String> BUCKETS = List.of("remote", "mounted");

    private final Path root =
            Path.of("target", "clusters", "firehose-" + System.nanoTime()).toAbsolutePath();
    private final Path directory = Files.createDirectories(root.resolve("mounted"));
    private final S3Server store = new S3Server(root.resolve("s3"));
    private final Map<String, String> aws = store.awaitBucket();
    private final Cluster cluster = Cluster.prepare(ClusterPlan.ofThree().withHeap(640), root.resolve("nodes"), "n");
    private final SluiceClient client = cluster.client();
    private final Operator operator = new Operator(cluster);
    private final List<StoreProxy> proxies = new ArrayList<>();
    private final Map<Step, Predicate<NodeProcess>> faults = new ConcurrentHashMap<>();
    private final AtomicInteger puts = new AtomicInteger();
    private int written;

    FirehoseFaultsTest() throws IOException {}

    @BeforeEach
    void start() throws IOException {
        for (NodeProcess node : cluster.nodes()) {
            StoreProxy proxy = new StoreProxy(URI.create(storeUrl()).getPort(), step -> reached(step, node));
            proxies.add(proxy);
            aws.forEach(node::set);
            node.set(
                    "SLUICE_FIREHOSE_BUCKETS",
                    "[{name: remote, location: 's3://backups/lake', s3Endpoint: '" + proxy.url()
                            + "'}, {name: mounted, location: '" + directory + "'}]");
            node.start();
        }
        cluster.awaitLed();
        client.streams().createStream("numbers", 3);
        BUCKETS.forEach(bucket ->
                operator.run("firehose create " + bucket + " --stream numbers --interval 1 --bucket " + bucket));
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        cluster.close();
        store.close();
        for (StoreProxy proxy : proxies) {
            proxy.close();
        }
    }

    @Test
    void eachRecordIsInExactlyOneObject() throws IOException {
        putRound();
        cluster.leader().kill(); // while it counts
        recover();
        for (Step step : Step.values()) {
            strike(step, NodeProcess::kill, false);
            // The open plan must keep its settings and its end.
            BUCKETS.forEach(name -> operator.run("firehose set " + name + " --prefix " + name + "/" + step + "/"));
            putRound();
            recover();
        }
        strike(Step.BEFORE_RESPONSE, node -> {}, false);
        client.streams().reshard("numbers", 5);
        NodeProcess paused = strike(Step.BEFORE_PUT, NodeProcess::pause, true);
        putRound();
        awaitDelivered();
        paused.resume();
        recover();

        eventually().during(Duration.ofSeconds(8)).until(() -> puts.getAndSet(0) == 0);
        Tools.output(Tools.command(
                storeUrl(), aws, "aws", "--endpoint-url", storeUrl(), "s3", "sync", "s3://backups/lake", directory));
        for (String name : BUCKETS) {
            assertThat(DeliveryCluster.duckDb("select count(*), count(distinct n), max(n) from read_csv('"
                            + directory.resolve(name) + "/**', header = false, columns = {n: 'int'})"))
                    .as(name)
                    .isEqualTo("100000 100000 99999");
        }
    }

    @Test
    void aStoreThatHangsUnderTwoHundredDeliveriesHarmsNothingElse() throws Exception {
        client.streams().createStream("bulk", 3);
        List<String> names =
                IntStream.range(0, 198).mapToObj(number -> "d" + number).toList();
        names.forEach(name -> operator.run(
                "firehose create " + name + " --stream bulk --bucket remote --size-mib 128 --interval 10"));

        store.whileFrozen(() -> {
            IntStream.range(0, 60)
                    .forEach(number ->
                            client.streams().put("bulk", OutgoingRecord.of("k" + number, new byte[1 << 20])));
            putRound();
            eventually()
                    .until(() -> new DeliveredFiles(directory.resolve("mounted"))
                                    .lines()
                                    .size()
                            == written);
            eventually()
                    .atMost(Duration.ofMinutes(4))
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> Metrics.of(cluster).sum("sluice_pipe_stuck_seconds", "firehose:d100") > 0);
            operator.run("stream delete bulk --force"); // with all its delivery streams
        });
        assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);

        Path away = Files.move(directory, root.resolve("unmounted"));
        putRound();
        eventually()
                .until(() -> client.firehose()
                        .describe("mounted")
                        .getLastError()
                        .contains("cannot write to the bucket mounted"));
        Files.move(away, directory);
        awaitDelivered();
        new DeliveredFiles(directory.resolve("mounted")).awaitNumbers(written);
    }

    private boolean reached(Step step, NodeProcess node) {
        puts.incrementAndGet();
        Predicate<NodeProcess> fault = faults.remove(step);
        return fault == null || fault.test(node);
    }

    /** Puts a round, and returns the first node whose delivery has reached the step. */
    private NodeProcess strike(Step step, Consumer<NodeProcess> fault, boolean keepsConnection) {
        CompletableFuture<NodeProcess> struck = new CompletableFuture<>();
        faults.put(step, node -> {
            fault.accept(node);
            struck.complete(node);
            return keepsConnection;
        });
        putRound();
        return struck.orTimeout(2, TimeUnit.MINUTES).join();
    }

    private void putRound() {
        DeliveryLoad.putNumbers(client, "numbers", written, written + ROUND);
        written += ROUND;
    }

    private void recover() {
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitLed();
    }

    private void awaitDelivered() {
        eventually()
                .ignoreExceptionsInstanceOf(SluiceException.class)
                .until(() -> BUCKETS.stream()
                        .flatMap(name ->
                                client.consumerGroups().describe("numbers", "pipe:firehose:" + name).shards().stream())
                        .allMatch(shard -> shard.lagRecords() == 0));
    }

    private String storeUrl() {
        return Objects.requireNonNull(aws.get("AWS_ENDPOINT_URL_S3"));
    }
}
