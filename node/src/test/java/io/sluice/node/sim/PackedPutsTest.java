package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PackedRecords;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.PutRecordsRun;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.UpdateStreamOptionsRequest;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.Failures;
import io.sluice.node.machine.assembly.Machines;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** PutRecords with {@code packed_records}, on a stream of two shards. */
final class PackedPutsTest {
    private static final List<String> SHARDS = List.of("shardId-000000000000", "shardId-000000000001");
    private static final UnknownFieldSet UNKNOWN = UnknownFieldSet.newBuilder()
            .addField(9, UnknownFieldSet.Field.newBuilder().addVarint(300).build())
            .build();

    private final SimulatedRouter router =
            new SimulatedRouter(1, Machines::create, MemoryReplicaStore::new, (command, reply, rows) -> {});
    private final SimulatedStreams node = new SimulatedStreams(router, 0);
    private final Random random = new Random(7);

    @BeforeEach
    void create() {
        router.form();
        router.await(node.call(
                StreamServiceGrpc.getCreateStreamMethod(),
                CreateStreamRequest.newBuilder()
                        .setStreamName("s")
                        .setShardCount(2)
                        .build()));
    }

    @Test
    void theRunsNameEachRecordWhereItIsRead() {
        Map<String, PackedRecord> sent = new HashMap<>();
        for (int call = 0; call < 100; call++) {
            List<PackedRecord> records = randomRecords();
            sent.putAll(bySequenceNumber(records, router.await(put(pack(records)))));
        }

        assertThat(stored()).isEqualTo(sent);
    }

    @Test
    void theLargestCallIsStoredInOrder() {
        List<PackedRecord> records =
                Stream.generate(() -> record("a", 1_000)).limit(10_000).toList();

        PutRecordsResponse response = router.await(put(pack(records)));

        assertThat(response.getRunsList()).map(PutRecordsRun::getCount).containsExactly(10_000);
        assertThat(stored()).isEqualTo(bySequenceNumber(records, response));
    }

    @Test
    void onlyKeysAndDataAreStored() {
        PackedRecord plain = record("a", 10);
        List<ByteString> calls = List.of(
                pack(List.of(plain)),
                pack(List.of(plain.toBuilder().setExplicitHashKey("1").build())),
                pack(List.of(plain.toBuilder().setUnknownFields(UNKNOWN).build())),
                pack(List.of(plain)).concat(UNKNOWN.toByteString()));
        calls.forEach(packed -> router.await(put(packed)));

        var request = GetRecordsRequest.newBuilder()
                .setShardIterator(router.await(node.oldest(SHARDS.get(0))))
                .setPacked(true);
        assertThat(router.await(node.call(StreamServiceGrpc.getGetRecordsMethod(), request.build()))
                        .getBatchesList())
                .hasSameSizeAs(calls)
                .allMatch(batch -> batch.getRecords().equals(calls.get(0)));
    }

    @Test
    void damagedBytesAreRefusedOrStoredAsProtobufReadsThem() throws InvalidProtocolBufferException {
        Map<String, PackedRecord> sent = new HashMap<>();
        int refused = 0;
        for (int call = 0; call < 300; call++) {
            byte[] bytes = pack(List.of(record("a", 3), record("a", 0))).toByteArray();
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            CompletableFuture<PutRecordsResponse> response = put(ByteString.copyFrom(bytes));
            if (router.await(response.handle((stored, thrown) -> thrown == null))) {
                sent.putAll(bySequenceNumber(PackedRecords.parseFrom(bytes).getRecordsList(), response.join()));
            } else {
                assertThat(response.handle((stored, thrown) -> Failures.cause(thrown))
                                .join())
                        .isInstanceOf(ApiFailure.class);
                refused++;
            }
        }

        assertThat(refused).isBetween(50, 250);
        assertThat(stored()).isEqualTo(sent);
    }

    @Test
    void badInputChangesNothing() {
        PackedRecord good = record("a", 1);
        Map.of(
                        "between 1 and 10000", pack(Collections.nCopies(10_001, good)),
                        "records.2.member.partitionKey", pack(List.of(good, record("", 1))),
                        "records.2.member.data", pack(List.of(good, record("a", (1 << 20) + 1))),
                        "10 MB", pack(Collections.nCopies(10, record("a", 1 << 20))),
                        "not an encoded PackedRecords",
                                pack(List.of(good, good)).substring(0, 12))
                .forEach((text, packed) ->
                        assertThatThrownBy(() -> router.await(put(packed))).hasMessageContaining(text));
        var both = request(pack(List.of(good)))
                .addRecords(PutRecordsRequestEntry.newBuilder().setPartitionKey("a"));
        assertThatThrownBy(() -> router.await(node.call(StreamServiceGrpc.getPutRecordsMethod(), both.build())))
                .hasMessageContaining("either records or packedRecords");

        assertThat(stored()).isEmpty();
    }

    @Test
    void aRateLimitRefusesRunsAndAdvisesAgainstPacking() {
        assertThat(router.await(put(pack(List.of(record("a", 0))))).getPrefersPacked())
                .isTrue();
        router.await(node.call(
                StreamServiceGrpc.getUpdateStreamOptionsMethod(),
                UpdateStreamOptionsRequest.newBuilder()
                        .setStreamName("s")
                        .setRateLimits(true)
                        .build()));
        router.await(put(pack(Collections.nCopies(10_000, record("a", 0)))));

        PutRecordsResponse response = router.await(put(pack(List.of(record("a", 0), record("a", 0), record("b", 0)))));

        assertThat(response.getPrefersPacked()).isFalse();
        assertThat(response.getFailedRecordCount()).isEqualTo(2);
        assertThat(response.getRunsList())
                .map(run -> run.getCount() + " " + run.getFirst().getShardId()
                        + run.getFirst().getErrorCode())
                .containsExactly("2 ProvisionedThroughputExceededException", "1 " + SHARDS.get(1));
    }

    private List<PackedRecord> randomRecords() {
        int keys = 1 + random.nextInt(3);
        return Stream.generate(() -> record("ключ" + random.nextInt(keys), random.nextInt(1 << random.nextInt(16))))
                .limit(1 + random.nextInt(20))
                .toList();
    }

    private PackedRecord record(String key, int dataBytes) {
        byte[] data = new byte[dataBytes];
        random.nextBytes(data);
        return record(key, ByteString.copyFrom(data));
    }

    private CompletableFuture<PutRecordsResponse> put(ByteString packed) {
        return node.call(
                StreamServiceGrpc.getPutRecordsMethod(), request(packed).build());
    }

    private Map<String, PackedRecord> stored() {
        Map<String, PackedRecord> found = new HashMap<>();
        for (String shard : SHARDS) {
            GetRecordsResponse page = router.await(node.records(router.await(node.oldest(shard)), 10_000));
            while (page.getRecordsCount() > 0) {
                for (ShardRecord each : page.getRecordsList()) {
                    found.put(shard + " " + each.getSequenceNumber(), record(each.getPartitionKey(), each.getData()));
                }
                page = router.await(node.records(page.getNextShardIterator(), 10_000));
            }
        }
        return found;
    }

    private static Map<String, PackedRecord> bySequenceNumber(List<PackedRecord> records, PutRecordsResponse response) {
        Map<String, PackedRecord> named = new HashMap<>();
        for (PutRecordsRun run : response.getRunsList()) {
            BigInteger first = new BigInteger(run.getFirst().getSequenceNumber());
            for (int i = 0; i < run.getCount(); i++) {
                PackedRecord sent = records.get(named.size());
                named.put(
                        run.getFirst().getShardId() + " " + first.add(BigInteger.valueOf(i)),
                        record(sent.getPartitionKey(), sent.getData()));
            }
        }
        assertThat(named).hasSize(records.size());
        return named;
    }

    private static PackedRecord record(String key, ByteString data) {
        return PackedRecord.newBuilder().setPartitionKey(key).setData(data).build();
    }

    private static ByteString pack(List<PackedRecord> records) {
        return PackedRecords.newBuilder().addAllRecords(records).build().toByteString();
    }

    private static PutRecordsRequest.Builder request(ByteString packed) {
        return PutRecordsRequest.newBuilder().setStreamName("s").setPackedRecords(packed);
    }
}
