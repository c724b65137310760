package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PackedRecords;
import io.sluice.api.v1.RecordBatch;
import io.sluice.api.v1.ShardRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RecordBatchesTest {
    private static final UnknownFieldSet OF_A_LATER_RELEASE = UnknownFieldSet.newBuilder()
            .addField(9, UnknownFieldSet.Field.newBuilder().addVarint(300).build())
            .build();

    @Test
    void batchesGiveTheSameRecordsAsSingleOnes() {
        Random random = new Random(5);
        GetRecordsResponse.Builder single = GetRecordsResponse.newBuilder();
        GetRecordsResponse.Builder packed = GetRecordsResponse.newBuilder();
        long number = 4_900_990;
        for (int millis = 0; millis < 100; millis++) {
            RecordBatch.Builder batch = RecordBatch.newBuilder()
                    .setFirstSequenceNumber(Long.toString(number))
                    .setApproximateArrivalTimestamp(millis);
            PackedRecords.Builder records = PackedRecords.newBuilder();
            for (int count = 1 + random.nextInt(30); count > 0; count--) {
                byte[] data = new byte[random.nextInt(1 << random.nextInt(12))];
                random.nextBytes(data);
                String key = "ключ🔑".repeat(random.nextInt(3));
                records.addRecords(PackedRecord.newBuilder()
                        .setPartitionKey(key)
                        .setData(ByteString.copyFrom(data))
                        .setUnknownFields(
                                random.nextBoolean() ? OF_A_LATER_RELEASE : UnknownFieldSet.getDefaultInstance()));
                single.addRecords(ShardRecord.newBuilder()
                        .setSequenceNumber(Long.toString(number++))
                        .setApproximateArrivalTimestamp(millis)
                        .setPartitionKey(key)
                        .setData(ByteString.copyFrom(data)));
            }
            packed.addBatches(batch.setRecords(
                    records.setUnknownFields(OF_A_LATER_RELEASE).build().toByteString()));
        }

        assertThat(RecordBatches.unpack("shard", packed.build()))
                .hasSize(single.getRecordsCount())
                .isEqualTo(single.getRecordsList().stream()
                        .map(record -> StreamRecord.of("shard", record))
                        .toList());
    }

    @Test
    void packingGivesTheBytesOfGeneratedCode() {
        Random random = new Random(6);
        List<OutgoingRecord> records = new ArrayList<>();
        PackedRecords.Builder expected = PackedRecords.newBuilder();
        for (int i = 0; i < 1_000; i++) {
            byte[] data = new byte[1 + random.nextInt(1 << random.nextInt(16))];
            random.nextBytes(data);
            ByteBuffer part = ByteBuffer.wrap(data, 1, data.length - 1).asReadOnlyBuffer();
            String key = "ключ🔑".repeat(random.nextInt(20));
            String hashKey = random.nextBoolean() ? "" : Integer.toString(i);
            records.add(new OutgoingRecord(key, part, hashKey));
            expected.addRecordsBuilder()
                    .setPartitionKey(key)
                    .setData(ByteString.copyFrom(part.duplicate()))
                    .setExplicitHashKey(hashKey);
        }

        assertThat(RecordBatches.pack(records)).isEqualTo(expected.build().toByteString());
        assertThat(RecordBatches.pack(records))
                .as("packed again")
                .isEqualTo(expected.build().toByteString());
    }

    @Test
    void aBatchThatIsCutShortIsRefused() {
        ByteString whole = PackedRecords.newBuilder()
                .addRecords(PackedRecord.newBuilder().setPartitionKey("key").setData(ByteString.copyFromUtf8("data")))
                .build()
                .toByteString();
        for (int length = 1; length < whole.size(); length++) {
            GetRecordsResponse cut = GetRecordsResponse.newBuilder()
                    .addBatches(RecordBatch.newBuilder()
                            .setFirstSequenceNumber("491")
                            .setRecords(whole.substring(0, length)))
                    .build();

            assertThatThrownBy(() -> RecordBatches.unpack("shard", cut)).hasMessage("unreadable records of shard");
        }
    }
}
