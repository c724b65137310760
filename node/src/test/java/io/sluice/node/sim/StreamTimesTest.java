package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.DiagnoseStreamRequest;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.RegisterStreamConsumerRequest;
import io.sluice.api.v1.ShardDiagnosis;
import io.sluice.api.v1.ShardFilter;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.StartingPosition;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.SubscribeToShardRequest;
import io.sluice.api.v1.SubscribeToShardResponse;
import io.sluice.api.v1.UpdateStreamOptionsRequest;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.edge.call.EventSource;
import io.sluice.node.edge.stream.ShardScaler;
import io.sluice.node.machine.assembly.Machines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What streams do after minutes and days, on a simulated clock. */
final class StreamTimesTest {
    private static final String ARN = "arn:aws:kinesis:us-east-1:" + SimulatedRouter.ACCOUNT + ":stream/s";

    private final SimulatedRouter router =
            new SimulatedRouter(1, Machines::create, MemoryReplicaStore::new, (command, reply, rows) -> {});
    private final SimulatedStreams node = new SimulatedStreams(router, 0);

    @BeforeEach
    void createOnDemand() {
        router.form();
        router.await(node.call(
                StreamServiceGrpc.getCreateStreamMethod(),
                CreateStreamRequest.newBuilder().setStreamName("s").build()));
    }

    @Test
    void busyShardsSplitAndIdleOnesMergeAndExpire() {
        load(240, number -> "k" + number);
        assertThat(scaleAfter(Duration.ofSeconds(1))).isEqualTo(8);
        assertThat(scaleAfter(Duration.ofMinutes(14))).isEqualTo(8);
        assertThat(scaleAfter(Duration.ofMinutes(2))).isEqualTo(4);
        assertThat(scaleAfter(Duration.ofHours(23))).isEqualTo(4);
        assertThat(router.await(node.shards(ShardFilter.newBuilder()))).hasSize(16);
        pass(Duration.ofHours(2));
        assertThat(router.await(node.shards(ShardFilter.newBuilder()))).hasSize(4);
    }

    @Test
    void aHotKeyIsNamedAndNotSplit() {
        load(80, number -> number % 4 == 0 ? "k" + number : "hot");
        assertThat(scaleAfter(Duration.ofSeconds(1))).isEqualTo(4);
        var request = DiagnoseStreamRequest.newBuilder()
                .setStreamName("s")
                .setWindowSeconds(30)
                .build();
        assertThat(router.await(node.call(StreamServiceGrpc.getDiagnoseStreamMethod(), request))
                        .getShardsList())
                .filteredOn(ShardDiagnosis::getHot)
                .singleElement()
                .returns("hot", ShardDiagnosis::getHottestKey)
                .returns("", ShardDiagnosis::getSplitHashKey);
    }

    @Test
    void iteratorsAndRecordsCanLiveForEver() {
        String iterator = router.await(node.oldest("0"));
        load(1, number -> "a");
        pass(Duration.ofMinutes(5));
        assertThatThrownBy(() -> router.await(node.records(iterator, 1))).hasMessageContaining("Iterator expired");
        set(UpdateStreamOptionsRequest.newBuilder().setPermanentIterators(true).setUnlimitedRetention(true));
        pass(Duration.ofDays(4_000));
        assertThat(router.await(node.records(iterator, 1)).getRecordsBehindLatest())
                .isEqualTo(499);
    }

    @Test
    void rateLimitsRefuseWhatIsOverThemUntilTheNextSecond() {
        set(UpdateStreamOptionsRequest.newBuilder().setRateLimits(true));
        assertThat(together(6, () -> put(number -> "a").thenApply(PutRecordsResponse::getFailedRecordCount)))
                .containsOnly(0, 500);
        pass(Duration.ofSeconds(2));
        assertThat(router.await(put(number -> "a")).getFailedRecordCount()).isZero();
        String iterator = router.await(node.oldest("0"));
        assertThat(together(8, () -> node.records(iterator, 1).handle((page, thrown) -> String.valueOf(thrown))))
                .filteredOn(text -> text.contains("Rate exceeded for shard"))
                .hasSize(3);
        pass(Duration.ofSeconds(1));
        assertThat(router.await(node.records(iterator, 1)).getRecordsList()).hasSize(1);
    }

    @Test
    void aSubscriptionEndsAfterFiveMinutesBesideAStalledOne() {
        CompletableFuture<Void> stalled = subscribe("stalled").run(event -> new CompletableFuture<>());
        load(2, number -> "a");
        List<ShardRecord> records = new ArrayList<>();
        long beganMillis = router.tasks.nowMillis();
        router.await(subscribe("reading").run(event -> {
            records.addAll(event.getRecordsList());
            return CompletableFuture.allOf();
        }));
        assertThat(router.tasks.nowMillis() - beganMillis).isBetween(300_000L, 310_000L);
        assertThat(records).hasSize(1_000);
        assertThat(stalled).isNotCompleted();
    }

    private EventSource<SubscribeToShardResponse> subscribe(String name) {
        String consumer = router.await(node.call(
                        StreamServiceGrpc.getRegisterStreamConsumerMethod(),
                        RegisterStreamConsumerRequest.newBuilder()
                                .setStreamArn(ARN)
                                .setConsumerName(name)
                                .build()))
                .getConsumer()
                .getConsumerArn();
        return router.await(node.open(
                StreamServiceGrpc.getSubscribeToShardMethod(),
                SubscribeToShardRequest.newBuilder()
                        .setConsumerArn(consumer)
                        .setShardId("0")
                        .setStartingPosition(StartingPosition.newBuilder().setType("TRIM_HORIZON"))
                        .build()));
    }

    private void load(int calls, IntFunction<String> key) {
        pass(Duration.ofSeconds(30));
        together(calls, () -> put(key));
    }

    private <T> List<T> together(int calls, Supplier<CompletableFuture<T>> call) {
        return router.await(Futures.map(Collections.nCopies(calls, call), Supplier::get));
    }

    private CompletableFuture<PutRecordsResponse> put(IntFunction<String> key) {
        PutRecordsRequest.Builder request = PutRecordsRequest.newBuilder().setStreamName("s");
        IntStream.range(0, 500).forEach(number -> request.addRecordsBuilder().setPartitionKey(key.apply(number)));
        return node.call(StreamServiceGrpc.getPutRecordsMethod(), request.build());
    }

    private void set(UpdateStreamOptionsRequest.Builder options) {
        router.await(node.call(
                StreamServiceGrpc.getUpdateStreamOptionsMethod(),
                options.setStreamName("s").build()));
    }

    private int scaleAfter(Duration time) {
        pass(time);
        router.await(new ShardScaler(router, node.local, router.tasks::nowMillis).round());
        return router.await(node.openShards()).size();
    }

    private void pass(Duration time) {
        router.await(router.pause(time.toMillis()));
    }
}
