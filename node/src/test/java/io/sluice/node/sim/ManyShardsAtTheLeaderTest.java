package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.MergeShardsRequest;
import io.sluice.api.v1.PutRecordRequest;
import io.sluice.api.v1.Shard;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.node.machine.assembly.Machines;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one GetRecords over twelve shards asks the leaders of their two tablets. */
final class ManyShardsAtTheLeaderTest {
    private final SimulatedRouter router =
            new SimulatedRouter(1, Machines::create, MemoryReplicaStore::new, (command, reply, rows) -> {});
    private final SimulatedStreams node = new SimulatedStreams(router, 0);
    private List<Shard> shards;
    private List<String> iterators;

    @BeforeEach
    void createStream() {
        router.form();
        router.await(node.call(
                StreamServiceGrpc.getCreateStreamMethod(),
                CreateStreamRequest.newBuilder()
                        .setStreamName("s")
                        .setShardCount(12)
                        .build()));
        shards = router.await(node.openShards());
        iterators = shards.stream()
                .map(shard -> router.await(node.oldest(shard.getShardId())))
                .toList();
    }

    @Test
    void aNodeWithCurrentReplicasAsksEachLeaderOnce() {
        shards.forEach(this::put);
        router.dataQueries = 0;

        assertThat(read(0)).hasSize(12).allMatch(page -> page.getRecordsCount() == 1);
        assertThat(router.dataQueries).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void aNodeThatIsBehindReturnsNewRecordsAndTheEndsOfClosedShards(int waitMillis) {
        node.freezeReplicas();
        assertThat(read(waitMillis)).allMatch(page -> page.getRecordsCount() == 0);
        put(shards.get(7));
        router.await(node.call(
                StreamServiceGrpc.getMergeShardsMethod(),
                MergeShardsRequest.newBuilder()
                        .setStreamName("s")
                        .setShardToMerge(shards.get(10).getShardId())
                        .setAdjacentShardToMerge(shards.get(11).getShardId())
                        .build()));

        List<GetRecordsResponse> pages = read(waitMillis);

        assertThat(pages.get(7).getRecordsCount()).isOne();
        assertThat(pages.subList(10, 12)).allMatch(page -> page.getChildShardsCount() == 1);
    }

    @Test
    void aFullResponseOfANodeThatIsBehindCountsTheRecordsThatFollow() {
        put(shards.get(0));
        node.freezeReplicas();
        assertThat(router.await(node.records(iterators.get(0), 1)).getRecordsBehindLatest())
                .isZero();
        put(shards.get(0));

        GetRecordsResponse response = router.await(node.records(iterators.get(0), 1));

        assertThat(response.getRecordsCount()).isOne();
        assertThat(response.getRecordsBehindLatest()).isOne();
        assertThat(response.getMillisBehindLatest()).isPositive();
    }

    private void put(Shard shard) {
        router.await(node.call(
                StreamServiceGrpc.getPutRecordMethod(),
                PutRecordRequest.newBuilder()
                        .setStreamName("s")
                        .setPartitionKey("k")
                        .setExplicitHashKey(shard.getHashKeyRange().getStartingHashKey())
                        .setData(ByteString.copyFromUtf8("data"))
                        .build()));
    }

    private List<GetRecordsResponse> read(int waitMillis) {
        GetRecordsResponse response = router.await(node.call(
                StreamServiceGrpc.getGetRecordsMethod(),
                GetRecordsRequest.newBuilder()
                        .setShardIterator(iterators.get(0))
                        .addAllMoreShardIterators(iterators.subList(1, iterators.size()))
                        .setWaitMillis(waitMillis)
                        .build()));
        return Stream.concat(Stream.of(response), response.getMoreShardsList().stream())
                .toList();
    }
}
