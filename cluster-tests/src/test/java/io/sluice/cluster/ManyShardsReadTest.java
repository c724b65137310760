package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.RecordId;
import io.sluice.client.ShardInfo;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamClient;
import io.sluice.client.StreamReader;
import io.sluice.client.StreamRecord;
import io.sluice.cluster.harness.ClusterExtension;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One GetRecords for several shards, and the Java reader that waits with such calls. */
@Tag("api")
final class ManyShardsReadTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final Duration WAIT = Duration.ofSeconds(60);

    @AutoClose
    private final SluiceClient client = CLUSTER.get().client();

    private final StreamClient streams = client.streams();
    private final StreamServiceGrpc.StreamServiceBlockingStub stub = StreamServiceGrpc.newBlockingStub(
                    CLUSTER.get().endpoints().get(0).channel())
            .withWaitForReady();

    @Test
    void shardsShareTheLimitsOfOneResponse() {
        streams.createStream("shared-limits", 4);
        put("shared-limits", streams.shards("shared-limits"), 3, 300_000);
        GetRecordsRequest.Builder all = request(iterators("shared-limits"));

        assertThat(counts(stub.getRecords(all.setLimit(4).build()))).containsExactly(3, 1);
        assertThat(counts(stub.getRecords(all.setLimit(6).build()))).containsExactly(3, 3);
        assertThat(counts(stub.getRecords(all.clearLimit().build())))
                .as("2 MiB and one more record")
                .containsExactly(3, 3, 1);
        streams.deleteStream("shared-limits");
    }

    @Test
    void badIteratorsAreRefused() {
        streams.createStream("one-of-two", 1);
        streams.createStream("two-of-two", 1);
        String good = iterators("one-of-two").get(0);

        Map.of(
                        "one stream", List.of(good, iterators("two-of-two").get(0)),
                        "Invalid ShardIterator", List.of(good, "x"),
                        "less than or equal to 99", Collections.nCopies(101, good))
                .forEach((text, iterators) -> assertThatThrownBy(
                                () -> stub.getRecords(request(iterators).build()))
                        .hasMessageContaining(text));
    }

    @Test
    void eachShardKeepsItsOwnRateLimit() {
        streams.createStream("limited-reads", 2);
        streams.setRateLimits("limited-reads", true);
        List<String> iterators = iterators("limited-reads");
        List<String> greedy = new ArrayList<>(Collections.nCopies(100, iterators.get(1)));
        greedy.set(0, iterators.get(0));

        Awaitility.await()
                .atMost(WAIT)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> counts(stub.getRecords(request(greedy).build())).size() < 20);
    }

    @Test
    void aReaderGetsEachRecordOnceWhicheverWayItPolls() {
        streams.createStream("waited-for", 120);
        List<ShardInfo> shards = streams.shards("waited-for");
        StreamReader reader = streams.read("waited-for", StartPosition.oldest());
        assertThat(reader.poll(10, Duration.ofMillis(100))).isEmpty();
        List<RecordId> put = new ArrayList<>(put("waited-for", shards.subList(119, 120), 1, 10));
        List<StreamRecord> read = new ArrayList<>(reader.poll(10, WAIT));
        assertThat(read).map(StreamRecord::id).isEqualTo(put);

        put.addAll(put("waited-for", shards, 2, 10));
        for (int round = 0; read.size() < put.size(); round++) {
            int recordsMax = 20 - round % 10;
            List<StreamRecord> page = round % 7 == 0 ? reader.poll(recordsMax) : reader.poll(recordsMax, WAIT);
            assertThat(page).hasSizeBetween(1, recordsMax);
            read.addAll(page);
        }

        assertThat(byShard(read.stream().map(StreamRecord::id))).isEqualTo(byShard(put.stream()));
        assertThat(reader.poll(20, Duration.ofMillis(1_500))).isEmpty();
        streams.deleteStream("waited-for");
    }

    private List<RecordId> put(String stream, List<ShardInfo> shards, int each, int bytes) {
        return streams.putAll(
                stream,
                shards.stream()
                        .map(shard -> new OutgoingRecord(
                                "k",
                                ByteBuffer.allocate(bytes),
                                shard.firstHashKey().toString()))
                        .flatMap(record -> Collections.nCopies(each, record).stream())
                        .toList());
    }

    private List<String> iterators(String stream) {
        return streams.shards(stream).stream()
                .map(shard -> stub.getShardIterator(GetShardIteratorRequest.newBuilder()
                                .setStreamName(stream)
                                .setShardId(shard.id())
                                .setShardIteratorType("TRIM_HORIZON")
                                .build())
                        .getShardIterator())
                .toList();
    }

    private static GetRecordsRequest.Builder request(List<String> iterators) {
        return GetRecordsRequest.newBuilder()
                .setShardIterator(iterators.get(0))
                .addAllMoreShardIterators(iterators.subList(1, iterators.size()));
    }

    private static List<Integer> counts(GetRecordsResponse response) {
        return Stream.concat(Stream.of(response), response.getMoreShardsList().stream())
                .map(GetRecordsResponse::getRecordsCount)
                .toList();
    }

    private static Map<String, List<RecordId>> byShard(Stream<RecordId> ids) {
        return ids.collect(Collectors.groupingBy(RecordId::shardId));
    }
}
