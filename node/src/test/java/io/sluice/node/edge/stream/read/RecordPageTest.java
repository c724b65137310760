package io.sluice.node.edge.stream.read;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PackedRecords;
import io.sluice.api.v1.RecordBatch;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.record.v1.StoredRecord;
import io.sluice.record.v1.StoredRecords;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RecordPageTest {
    private static final ResourceId STREAM = new ResourceId(7);
    private static final ResourceName NAME = new ResourceName(ResourceKind.STREAM, "000000000000", "orders");

    private final Random random = new Random(11);
    private final List<JournalBatch> batches = new ArrayList<>();
    private final List<ShardRecord> records = new ArrayList<>();
    private final List<Integer> storedBytes = new ArrayList<>();

    @Test
    void packedOrNotAPageEndsWithTheRecordThatReachesALimit() throws InvalidProtocolBufferException {
        for (int i = 0; i < 12; i++) {
            store(1 + random.nextInt(9));
        }
        for (int round = 0; round < 2_000; round++) {
            int from = random.nextInt(records.size());
            int limit = 1 + random.nextInt(records.size());
            int bytesMax = 1 + random.nextInt(1 << random.nextInt(14));
            int to = from;
            for (int bytes = 0; to < records.size() && to - from < limit && bytes < bytesMax; to++) {
                bytes += storedBytes.get(to);
            }

            GetRecordsResponse single = read(from + 1, limit, bytesMax, false);
            GetRecordsResponse packed = read(from + 1, limit, bytesMax, true);

            assertThat(single.getRecordsList()).isEqualTo(records.subList(from, to));
            assertThat(single.getRecordsBehindLatest()).isEqualTo(records.size() - to);
            assertThat(ShardIterator.parse(single.getNextShardIterator()).number())
                    .isEqualTo(to + 1);
            assertThat(unpack(packed)).isEqualTo(single);
        }
    }

    private void store(int count) {
        long first = records.size() + 1L;
        StoredRecords.Builder batch = StoredRecords.newBuilder();
        for (int i = 0; i < count; i++) {
            ShardRecord record = ShardRecord.newBuilder()
                    .setSequenceNumber(new SequenceNumber(STREAM, 2, first + i).text())
                    .setApproximateArrivalTimestamp(first)
                    .setPartitionKey("ключ".repeat(random.nextInt(3)))
                    .setData(ByteString.copyFromUtf8("x".repeat(random.nextInt(1 << random.nextInt(10)))))
                    .build();
            int before = batch.build().getSerializedSize();
            batch.addRecords(StoredRecord.newBuilder()
                    .setPartitionKey(record.getPartitionKeyBytes())
                    .setData(record.getData()));
            records.add(record);
            storedBytes.add(batch.build().getSerializedSize() - before);
        }
        batches.add(
                new JournalBatch(first, count, first, new Bytes(batch.build().toByteArray())));
    }

    @Test
    void aRecordThatIsStoredInTheClearClaimsNoEncryption() {
        store(3);

        assertThat(read(1, 10, 1 << 20, false).getRecordsList())
                .isNotEmpty()
                .allMatch(record -> record.getEncryptionType().isEmpty());
    }

    /** A replica answers with two batches at a time. */
    private GetRecordsResponse read(long from, int limit, int bytesMax, boolean packed) {
        RecordPage page = new RecordPage(
                new ShardIterator(NAME, STREAM, 2, from, 0, 0),
                limit,
                millis -> "KMS",
                Epochs.NONE,
                packed,
                new PayloadCipher());
        boolean more = true;
        while (more) {
            List<JournalBatch> read = batches.stream()
                    .filter(batch -> batch.next() > page.nextRead().from())
                    .limit(2)
                    .toList();
            more = page.add(new StreamReply.Batches(read, records.size() + 1L, 1_000, false), bytesMax);
        }
        return page.finish(List.of(), 1_000, false).build();
    }

    /** As the API describes it. */
    private static GetRecordsResponse unpack(GetRecordsResponse packed) throws InvalidProtocolBufferException {
        GetRecordsResponse.Builder single = packed.toBuilder().clearBatches();
        for (RecordBatch batch : packed.getBatchesList()) {
            BigInteger number = new BigInteger(batch.getFirstSequenceNumber());
            for (PackedRecord record :
                    PackedRecords.parseFrom(batch.getRecords()).getRecordsList()) {
                single.addRecords(ShardRecord.newBuilder()
                        .setSequenceNumber(number.toString())
                        .setApproximateArrivalTimestamp(batch.getApproximateArrivalTimestamp())
                        .setPartitionKey(record.getPartitionKey())
                        .setData(record.getData()));
                number = number.add(BigInteger.ONE);
            }
        }
        return single.build();
    }
}
