package io.sluice.node.worker.enqueue;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.stream.RecordMessages;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.part.DeliveryCursors;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.worker.pipe.KplAggregates;
import io.sluice.record.v1.KplAggregate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PipedRecordsTest {
    private static final ResourceId STREAM = new ResourceId(1);

    private final MemoryStore store = new MemoryStore();
    private final List<String> bodies = new ArrayList<>();

    @Test
    void userRecordsArriveOnceAndInOrderWhenAPageIsRepeated() {
        List<String> all = IntStream.range(0, 2_503).mapToObj(Integer::toString).toList();
        List<ShardRecord> page = List.of(
                record(1, ByteString.copyFromUtf8("0")),
                record(2, aggregate(all.subList(1, 2_500), 0)),
                record(3, ByteString.copyFromUtf8("2500")),
                record(4, aggregate(all.subList(2_501, 2_503), 0)));

        step(piped(page));
        assertThat(bodies).hasSizeBetween(1, 1_000);
        for (PipedRecords again = piped(page); again.hasMore(); ) {
            step(again);
        }

        assertThat(bodies)
                .isEqualTo(all.stream().filter(body -> !body.endsWith("7")).toList());
    }

    @Test
    void thePartsOfLargeRecordsArriveOnceWhenAPageIsRepeated() {
        String large = "x".repeat(2_500_000);
        List<ShardRecord> page = List.of(
                record(1, ByteString.copyFromUtf8(large)),
                record(2, aggregate(List.of("a", large, large + "7", "b"), 0)),
                record(3, ByteString.copyFromUtf8("c")));

        step(piped(page));
        step(piped(page));

        String first = page.get(0).getSequenceNumber();
        String second = page.get(1).getSequenceNumber();
        assertThat(bodies).containsExactly(first, first, first, "a", second, second, second, "b", "c");
    }

    /** A former release could take the shard over, and would skip as many records as there are further parts. */
    @Test
    void beforeTheUpgradeEachRecordHasOneNumber() {
        String large = "x".repeat(2_500_000);
        List<ShardRecord> page =
                List.of(record(1, ByteString.copyFromUtf8(large)), record(2, aggregate(List.of(large, "a"), 0)));

        step(piped(page, /* splits= */ false));

        assertThat(bodies)
                .containsExactly(page.get(0).getSequenceNumber(), page.get(1).getSequenceNumber(), "a");
    }

    @Test
    void aRecordThatOnlyResemblesAnAggregateStaysWhole() {
        byte[] valid = aggregate(List.of("a", "b"), 0).toByteArray();
        assertThat(KplAggregates.unpack(record(1, ByteString.copyFrom(valid))))
                .map(ShardRecord::getPartitionKey)
                .containsExactly("inner", "inner");
        for (int at = 0; at < valid.length; at++) {
            byte[] altered = valid.clone();
            altered[at] ^= 1;
            assertThat(KplAggregates.unpack(record(1, ByteString.copyFrom(altered))))
                    .isEmpty();
            assertThat(KplAggregates.unpack(record(1, ByteString.copyFrom(valid, 0, at))))
                    .isEmpty();
        }
        assertThat(KplAggregates.unpack(record(1, aggregate(List.of("a"), -1)))).isEmpty();
    }

    private void step(PipedRecords records) {
        for (DeliveryBatch batch : records.next(STREAM, new ResourceId(2), new Pipe.Cursor(1, 0))) {
            store.write(tx -> DeliveryCursors.deliver(
                    tx,
                    batch,
                    queue -> false,
                    (queue, items) -> bodies.addAll(items.stream()
                            .map(item -> Payloads.open(item.payload(), new PayloadCipher())
                                    .getBody()
                                    .toStringUtf8())
                            .toList())));
        }
    }

    private static PipedRecords piped(List<ShardRecord> page) {
        return piped(page, /* splits= */ true);
    }

    private static PipedRecords piped(List<ShardRecord> page, boolean splits) {
        return new PipedRecords(
                page,
                new RecordMessages(
                        new ResourceName(ResourceKind.STREAM, "0", "s"), "q.fifo", new PayloadCipher(), splits),
                record -> !record.getData().toStringUtf8().endsWith("7"));
    }

    private static ShardRecord record(long number, ByteString data) {
        return ShardRecord.newBuilder()
                .setSequenceNumber(new SequenceNumber(STREAM, 0, number).text())
                .setPartitionKey("outer")
                .setData(data)
                .build();
    }

    private static ByteString aggregate(List<String> bodies, long keyIndex) {
        KplAggregate.Builder aggregate = KplAggregate.newBuilder().addPartitionKeys("inner");
        bodies.forEach(body ->
                aggregate.addRecordsBuilder().setPartitionKeyIndex(keyIndex).setData(ByteString.copyFromUtf8(body)));
        ByteString message = aggregate.build().toByteString();
        return ByteString.fromHex("f3899ac2")
                .concat(message)
                .concat(ByteString.copyFrom(new Digests().ofBody(message.toByteArray())));
    }
}
