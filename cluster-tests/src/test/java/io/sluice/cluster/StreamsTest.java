package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ListShardsRequest;
import io.sluice.api.v1.PutRecordRequest;
import io.sluice.api.v1.PutRecordResponse;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.Shard;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.RecordId;
import io.sluice.client.ShardInfo;
import io.sluice.client.ShardReader;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamClient;
import io.sluice.client.StreamProducer;
import io.sluice.client.StreamRecord;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Metrics;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Streams through the Java client on three nodes. */
@Tag("api")
final class StreamsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final String FIRST_SHARD = "shardId-000000000000";

    @AutoClose
    private final SluiceClient client = CLUSTER.get().client();

    private final StreamClient streams = client.streams();

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void everyStartPositionIsExact() {
        streams.createStream("positions", 1);
        List<RecordId> ids = streams.putAll(
                "positions",
                Stream.of("a", "b", "c")
                        .map(text -> OutgoingRecord.of("k", text))
                        .toList());
        ShardReader latest = streams.read("positions", FIRST_SHARD, StartPosition.latest());
        Awaitility.await()
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> Metrics.of(CLUSTER.get()).sum("sluice_shard_records", "stream=\"positions\"") == 3);
        streams.put("positions", OutgoingRecord.of("k", "d"));

        List<StreamRecord> newest = latest.poll(10);
        assertThat(newest).map(StreamRecord::text).containsExactly("d");
        Map.of(
                        "abcd",
                        StartPosition.oldest(),
                        "bcd",
                        StartPosition.at(ids.get(1).sequenceNumber()),
                        "cd",
                        StartPosition.after(ids.get(1).sequenceNumber()),
                        "d",
                        StartPosition.at(newest.get(0).arrival()))
                .forEach((texts, position) -> assertThat(readAll("positions", position, 1))
                        .map(StreamRecord::text)
                        .containsExactly(texts.split("")));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theLargestCallIsStoredOnceAndInOrderThroughEveryNode() {
        streams.createStream("large", 4);
        PutRecordsRequest.Builder request =
                PutRecordsRequest.newBuilder().setStreamName("large").setRequestId("repeated");
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            byte[] data = new byte[i % 60 == 0 ? 1 << 20 : random.nextInt(4_000)];
            random.nextBytes(data);
            request.addRecordsBuilder().setPartitionKey("k" + i).setData(ByteString.copyFrom(data));
        }
        List<PutRecordsResponse> answers = CLUSTER.get().endpoints().stream()
                .map(node -> stub(node).putRecords(request.build()))
                .toList();

        assertThat(answers).containsOnly(answers.get(0));
        List<Integer> byShard = IntStream.range(0, 500)
                .boxed()
                .sorted(Comparator.comparing(i -> answers.get(0).getRecords(i).getShardId()))
                .toList();
        assertThat(readAll("large", StartPosition.oldest(), 10_000)).zipSatisfy(byShard, (record, i) -> {
            assertThat(record.id().sequenceNumber())
                    .isEqualTo(answers.get(0).getRecords(i).getSequenceNumber());
            assertThat(ByteString.copyFrom(record.data()))
                    .isEqualTo(request.getRecords(i).getData());
        });
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aProducerLearnsWhereEachRecordIsStored() {
        streams.createStream("produced", 3);
        Random random = new Random(2);
        List<OutgoingRecord> records = IntStream.range(0, 20_000)
                .mapToObj(i -> OutgoingRecord.of("k" + i, "x".repeat(i % 5_000 == 0 ? 1 << 20 : random.nextInt(500))))
                .toList();
        List<CompletableFuture<RecordId>> ids;
        try (StreamProducer producer = streams.producer("produced")) {
            ids = producer.sendAll(records);
        }

        Map<RecordId, StreamRecord> stored = readAll("produced", StartPosition.oldest(), 10_000).stream()
                .collect(Collectors.toMap(StreamRecord::id, record -> record));
        assertThat(stored).hasSize(records.size());
        assertThat(ids).map(id -> stored.get(id.join())).zipSatisfy(records, (found, sent) -> {
            assertThat(found.partitionKey()).isEqualTo(sent.partitionKey());
            assertThat(found.data()).isEqualTo(sent.data());
        });
        streams.deleteStream("produced");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void hashKeysAtTheBoundsFindTheirShardAmongAThousand() {
        streams.createStream("wide", 1_000);
        List<ShardInfo> shards = streams.shards("wide");
        assertThat(shards).hasSize(1_000);
        for (ShardInfo shard : List.of(shards.get(0), shards.get(500), shards.get(999))) {
            assertThat(streams.putAll("wide", List.of(at(shard.firstHashKey()), at(shard.lastHashKey()))))
                    .map(RecordId::shardId)
                    .containsOnly(shard.id());
        }
        var stub = stub(CLUSTER.get().endpoints().get(0));
        String token = stub.listShards(ListShardsRequest.newBuilder()
                        .setStreamName("wide")
                        .setMaxResults(999)
                        .build())
                .getNextToken();
        assertThat(stub.listShards(ListShardsRequest.newBuilder()
                                .setNextToken(token)
                                .build())
                        .getShardsList())
                .map(Shard::getShardId)
                .containsExactly(shards.get(999).id());
        streams.deleteStream("wide");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aStreamWithAReusedNameIsAnotherStream() {
        streams.createStream("reused", 1, Map.of("a", "1"));
        streams.setRetention("reused", Duration.ofDays(7));
        streams.setRetention("reused", Duration.ofDays(2));
        assertThat(streams.describe("reused").retention()).isEqualTo(Duration.ofDays(2));
        RecordId old = streams.put("reused", OutgoingRecord.of("k", "old"));
        ShardReader reader = streams.read("reused", FIRST_SHARD, StartPosition.oldest());
        streams.deleteStream("reused");
        assertThat(streams.listStreams()).doesNotContain("reused");
        streams.createStream("reused", 1);
        streams.put("reused", OutgoingRecord.of("k", "new"));

        assertThat(readAll("reused", StartPosition.oldest(), 10))
                .map(StreamRecord::text)
                .containsExactly("new");
        assertThat(streams.tags("reused")).isEmpty();
        assertThatThrownBy(() -> reader.poll(1)).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> streams.read("reused", FIRST_SHARD, StartPosition.at(old.sequenceNumber())))
                .hasMessageContaining("did not come from this stream");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void badInputChangesNothing() {
        streams.createStream("strict", 2);
        OutgoingRecord good = OutgoingRecord.of("k", new byte[1 << 20]);
        Map<String, ThrowingCallable> mistakes = Map.of(
                "records.2.member.data",
                () -> streams.putAll("strict", List.of(good, OutgoingRecord.of("k", new byte[(1 << 20) + 1]))),
                "partitionKey",
                () -> streams.putAll("strict", List.of(good, OutgoingRecord.of("", "x"))),
                "ExplicitHashKey",
                () -> streams.putAll("strict", List.of(good, at(BigInteger.TWO.pow(128)))),
                "10 MB",
                () -> streams.putAll("strict", Collections.nCopies(10, good)),
                "between 1 and 500",
                () -> streams.putAll("strict", Collections.nCopies(501, at(BigInteger.ONE))),
                "already exists",
                () -> streams.createStream("strict", 2),
                "at most 1000 shards",
                () -> streams.createStream("never", 1_001),
                "streamName",
                () -> streams.createStream("a b", 1),
                "too short",
                () -> streams.setRetention("strict", Duration.ofHours(23)),
                "cannot be greater",
                () -> streams.read(
                        "strict", FIRST_SHARD, StartPosition.at(Instant.now().plusSeconds(3_600))));
        mistakes.forEach((text, call) -> assertThatThrownBy(call)
                .isInstanceOf(SluiceException.Rejected.class)
                .hasMessageContaining(text));

        assertThat(readAll("strict", StartPosition.oldest(), 10)).isEmpty();
        assertThat(streams.listStreams()).contains("strict").doesNotContain("never");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aRecordOfTenMebibytesIsStoredOnceAlthoughItsRetryFollowsASplit() {
        streams.createStream("huge", 1);
        streams.setRecordKibMax("huge", 10_240);
        byte[] data = new byte[10 << 20];
        new Random(1).nextBytes(data);
        var request = PutRecordRequest.newBuilder()
                .setStreamName("huge")
                .setPartitionKey("k")
                .setData(ByteString.copyFrom(data))
                .setRequestId("repeated")
                .build();
        PutRecordResponse first = stub(CLUSTER.get().endpoints().get(0)).putRecord(request);
        streams.reshard("huge", 2);
        assertThat(stub(CLUSTER.get().endpoints().get(1)).putRecord(request)).isEqualTo(first);
        assertThat(readAll("huge", StartPosition.oldest(), 10))
                .map(StreamRecord::data)
                .containsExactly(ByteBuffer.wrap(data));
        streams.deleteStream("huge");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theAdvisedSplitHalvesTheLoad() {
        streams.createStream("advised", 1);
        List<OutgoingRecord> records = IntStream.range(0, 400)
                .mapToObj(i -> OutgoingRecord.of("k" + i, ""))
                .toList();
        streams.putAll("advised", records);
        Optional<BigInteger> advice = Awaitility.await()
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(
                        () -> streams.diagnose("advised", Duration.ofHours(1))
                                .get(0)
                                .splitAt(),
                        Optional::isPresent);
        streams.split("advised", FIRST_SHARD, advice.orElseThrow());
        assertThat(streams.putAll("advised", records))
                .filteredOn(id -> id.shardId().endsWith("1"))
                .hasSize(200);
    }

    private List<StreamRecord> readAll(String stream, StartPosition position, int pageMax) {
        return streams.shards(stream).stream()
                .map(shard -> streams.read(stream, shard.id(), position))
                .flatMap(reader -> Stream.generate(() -> reader.poll(pageMax)).takeWhile(page -> !page.isEmpty()))
                .flatMap(List::stream)
                .toList();
    }

    private static OutgoingRecord at(BigInteger hashKey) {
        return new OutgoingRecord("k", ByteBuffer.allocate(0), hashKey.toString());
    }

    private static StreamServiceGrpc.StreamServiceBlockingStub stub(Endpoint node) {
        return StreamServiceGrpc.newBlockingStub(node.channel()).withWaitForReady();
    }
}
