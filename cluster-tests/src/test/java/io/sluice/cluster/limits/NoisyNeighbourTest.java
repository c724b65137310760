package io.sluice.cluster.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.AccountQuota;
import io.sluice.api.v1.AccountServiceGrpc;
import io.sluice.api.v1.ListLargestResourcesRequest;
import io.sluice.api.v1.ResourceUsage;
import io.sluice.api.v1.SetQuotaRequest;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.clients.AccessKeys;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.SmallDisk;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Limits and quotas on three nodes with small disks, while nodes are killed. */
@Tag("faults")
final class NoisyNeighbourTest {
    private static final Path DIRECTORY = Path.of("target", "clusters", "NoisyNeighbourTest");
    private static final int DISK_MEGABYTES = 2_048;
    private static final long QUOTA_BYTES = 100 << 20;
    private static final int PUBLISHED = 100_000;
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final String BODY = "x".repeat(100_000);

    private static final Deque<AutoCloseable> OPEN = new ArrayDeque<>();
    private static Cluster cluster;

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private volatile boolean ended;

    @BeforeAll
    static void start() throws IOException {
        ClusterPlan plan = ClusterPlan.ofThree().withKeys(AccessKeys.rootKey());
        for (int node = 1; node <= 3; node++) {
            SmallDisk disk = SmallDisk.mount(
                    DIRECTORY.resolveSibling("NoisyNeighbourTest-disk" + node).toAbsolutePath(), DISK_MEGABYTES);
            OPEN.push(disk);
            plan = plan.withData(node, disk.directory().resolve("data"));
        }
        cluster = Cluster.start(plan, DIRECTORY);
        OPEN.push(cluster);
    }

    @AfterAll
    static void stop() throws Exception {
        while (!OPEN.isEmpty()) {
            OPEN.pop().close();
        }
    }

    @Test
    void accountsThatFloodAreRefusedAloneAndResumeAfterAPurge() throws Exception {
        setQuota("default", AccountQuota.newBuilder().setBytes(QUOTA_BYTES));
        SluiceClient sender = clientOf("111111111111");
        SluiceClient putter = clientOf("222222222222");
        SluiceClient quiet = clientOf("333333333333");
        String flooded = sender.queues().createQueue("flooded");
        putter.streams().createStream("flooded", 4);
        Runnable send = () -> sender.queues().send(flooded, OutgoingMessage.of(BODY));
        AtomicInteger sendsRefused = new AtomicInteger();
        AtomicInteger putsRefused = new AtomicInteger();
        String own = quiet.queues().createQueue("quiet");
        Future<?> neighbour = repeat(() -> {
            quiet.queues().send(own, OutgoingMessage.of("order"));
            assertThat(Topics.drain(quiet, own)).hasSize(1);
        });
        Future<?> sends = repeat(() -> sendsRefused.addAndGet(isRefused(send, "OverLimit") ? 1 : 0));
        Future<?> puts = repeat(() -> putsRefused.addAndGet(
                isRefused(
                                () -> putter.streams()
                                        .put("flooded", OutgoingRecord.of("key" + System.nanoTime(), BODY)),
                                "LimitExceededException")
                        ? 1
                        : 0));

        await().atMost(DEADLINE).untilAsserted(() -> {
            assertThat(Metrics.of(cluster).sum("sluice_disk_full")).isZero();
            assertThat(Math.min(sendsRefused.get(), putsRefused.get())).isGreaterThan(10);
        });
        assertThat(accounts()
                        .listLargestResources(ListLargestResourcesRequest.newBuilder()
                                .setLimit(2)
                                .build())
                        .getResourcesList())
                .allMatch(one -> one.getName().equals("flooded")
                        && one.getBytes() >= QUOTA_BYTES
                        && one.getGrowthBytesPerSecond() > 0)
                .allSatisfy(one -> System.out.println(one.getKind() + " stopped at " + (one.getBytes() >> 20) + " MiB"))
                .extracting(ResourceUsage::getKind)
                .containsExactlyInAnyOrder("queue", "stream");
        NodeProcess killed = cluster.catalogLeader();
        killed.kill();
        assertThat(isRefused(send, "OverLimit"))
                .as("after the death of the catalog's leader")
                .isTrue();
        sender.queues().purge(flooded);
        long purgedNanos = System.nanoTime();
        await().atMost(DEADLINE).until(() -> !isRefused(send, "OverLimit"));
        System.out.println("sends resumed after "
                + Duration.ofNanos(System.nanoTime() - purgedNanos).toMillis() + " ms");

        end(neighbour, sends, puts);
        killed.start();
        assertThat(cluster.awaitConverged()).isEmpty();
        assertThat(Metrics.of(cluster).sum("sluice_disk_full")).isZero();
        setQuota("default", AccountQuota.newBuilder());
    }

    @Test
    @Timeout(900) // 40,000 commits, one after the other
    void aTopicLosesNothingForAQueueThatIsOftenFull() throws Exception {
        SluiceClient client = clientOf("444444444444");
        String topic = client.topics().createTopic("events");
        String limited = client.queues()
                .createQueue("limited", Map.of("MaximumMessages", "100", "VisibilityTimeout", "600"), Map.of());
        String unlimited = client.queues().createQueue("unlimited", Map.of("VisibilityTimeout", "600"), Map.of());
        List.of("limited", "unlimited")
                .forEach(queue -> client.topics().subscribe(topic, queue, Map.of("RawMessageDelivery", "true")));
        Future<?> publisher = threads.submit(() -> {
            for (int first = 0; first < PUBLISHED; first += 100) {
                client.topics()
                        .publishBatch(
                                topic,
                                IntStream.range(first, first + 100)
                                        .mapToObj(n -> TopicMessage.of("m" + n))
                                        .toList())
                        .requireSuccess();
            }
        });
        List<String> bodies = new ArrayList<>();

        for (int burst = 1; burst <= 3; burst++) {
            int wanted = burst * PUBLISHED / 5;
            await().atMost(DEADLINE).until(() -> take(client, limited, bodies) >= wanted);
            NodeProcess killed = cluster.node(burst);
            killed.kill();
            await().atMost(DEADLINE).until(() -> take(client, limited, bodies) >= wanted + 2_000);
            killed.start();
            cluster.awaitLed();
        }
        publisher.get();
        await("the other subscriber, while this one is full")
                .atMost(DEADLINE)
                .until(() -> Topics.depth(client, unlimited) >= PUBLISHED);
        assertThat(Topics.depth(client, limited)).isLessThan(1_100);
        await().atMost(DEADLINE).until(() -> take(client, limited, bodies) >= PUBLISHED);

        Topics.awaitDelivered(client, topic);
        List<String> others = new ArrayList<>();
        assertThat(List.of(take(client, limited, bodies), take(client, unlimited, others)))
                .containsOnly(PUBLISHED);
        assertThat(List.of(Set.copyOf(bodies).size(), Set.copyOf(others).size()))
                .containsOnly(PUBLISHED);
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    @Test
    void resourcesLongPollsAndNewQueuesHaveTheLimitsOfTheirAccount() throws Exception {
        SluiceClient client = clientOf("555555555555");
        String old = client.queues().createQueue("old");
        setQuota(
                "555555555555",
                AccountQuota.newBuilder().setResources(2).setLongPolls(1).setQueueBytes(5_000_000_000L));

        String fresh = client.queues().createQueue("new");

        assertThat(client.queues().createQueue("old")).endsWith("/old");
        assertThat(client.queues().attributes(old, List.of("All"))).doesNotContainKey("MaximumBytes");
        assertThat(client.queues().attributes(fresh, List.of("All"))).containsEntry("MaximumBytes", "5000000000");
        assertThat(isRefused(() -> client.queues().createQueue("third"), "OverLimit"))
                .isTrue();
        assertThat(isRefused(() -> client.topics().createTopic("third"), "TopicLimitExceededException"))
                .isTrue();
        assertThat(isRefused(() -> client.streams().createStream("third", 1), "LimitExceededException"))
                .isTrue();
        for (int poll = 0; poll < 2; poll++) {
            var unused = threads.submit(
                    () -> client.queues().receive(old, ReceiveOptions.upTo(1).withWait(Duration.ofSeconds(20))));
        }
        await().atMost(DEADLINE)
                .until(() -> Metrics.of(cluster).sum("sluice_limit_refusals_total", "account_long_polls") > 0);
    }

    /** Receives and deletes what is there. Returns how many have been taken in all. */
    private static int take(SluiceClient client, String queue, List<String> bodies) {
        Supplier<List<ReceivedMessage>> receive =
                () -> client.queues().receive(queue, ReceiveOptions.upTo(10).withWait(Duration.ZERO));
        for (List<ReceivedMessage> messages = receive.get(); !messages.isEmpty(); messages = receive.get()) {
            messages.forEach(message -> bodies.add(message.body()));
            client.queues()
                    .deleteBatch(
                            queue,
                            messages.stream().map(ReceivedMessage::receipt).toList())
                    .requireSuccess();
        }
        return bodies.size();
    }

    private static boolean isRefused(Runnable call, String code) {
        try {
            call.run();
            return false;
        } catch (SluiceException.Rejected refused) {
            assertThat(refused.code()).isEqualTo(code);
            assertThat(refused).hasMessageContaining("has reached its quota");
            return true;
        }
    }

    private Future<?> repeat(Runnable step) {
        return threads.submit(() -> {
            while (!ended) {
                step.run();
            }
        });
    }

    /** Throws what has failed in any of the loops. */
    private void end(Future<?>... loops) throws InterruptedException, ExecutionException {
        ended = true;
        for (Future<?> loop : loops) {
            loop.get();
        }
    }

    private static SluiceClient clientOf(String account) {
        SluiceClient client = AccessKeys.client(cluster, AccessKeys.create(cluster, account, List.of("*")));
        OPEN.push(client);
        return client;
    }

    private static void setQuota(String account, AccountQuota.Builder quota) {
        var unused = accounts()
                .setQuota(SetQuotaRequest.newBuilder()
                        .setAccount(account)
                        .setQuota(quota)
                        .build());
    }

    private static AccountServiceGrpc.AccountServiceBlockingStub accounts() {
        return AccountServiceGrpc.newBlockingStub(cluster.endpoints().get(0).channel());
    }
}
