package io.sluice.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PackedRecords;
import io.sluice.api.v1.RecordBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Packs and unpacks records. Generated code would make three more objects for each. */
final class RecordBatches {
    private RecordBatches() {}

    static List<StreamRecord> unpack(String shardId, GetRecordsResponse response) {
        List<StreamRecord> records = new ArrayList<>();
        try {
            for (RecordBatch batch : response.getBatchesList()) {
                unpack(shardId, batch, records);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("unreadable records of " + shardId, e);
        }
        return Collections.unmodifiableList(records);
    }

    private static void unpack(String shardId, RecordBatch batch, List<StreamRecord> records) throws IOException {
        RecordIds ids = new RecordIds(shardId, batch.getFirstSequenceNumber());
        Instant arrival = Instant.ofEpochMilli(batch.getApproximateArrivalTimestamp());
        ByteBuffer bytes = batch.getRecords().asReadOnlyByteBuffer();
        ByteBuffer empty = bytes.slice(bytes.position(), 0);
        CodedInputStream input = batch.getRecords().newCodedInput();
        for (int field = input.readTag(); field != 0; field = input.readTag()) {
            if (WireFormat.getTagFieldNumber(field) != PackedRecords.RECORDS_FIELD_NUMBER) {
                input.skipField(field);
                continue;
            }
            int outer = input.pushLimit(input.readRawVarint32());
            String key = "";
            ByteBuffer data = empty;
            for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case PackedRecord.PARTITION_KEY_FIELD_NUMBER -> key = input.readString();
                    case PackedRecord.DATA_FIELD_NUMBER -> {
                        int length = input.readRawVarint32();
                        input.skipRawBytes(length);
                        data = bytes.slice(bytes.position() + input.getTotalBytesRead() - length, length);
                    }
                    default -> input.skipField(tag);
                }
            }
            input.popLimit(outer);
            records.add(new StreamRecord(ids.next(), arrival, key, data));
        }
    }

    /** An encoded {@link PackedRecords}. */
    static ByteString pack(List<OutgoingRecord> records) {
        int[] sizes = new int[records.size()];
        int total = 0;
        for (int i = 0; i < sizes.length; i++) {
            OutgoingRecord record = records.get(i);
            sizes[i] = fieldBytes(record.partitionKey())
                    + (record.data().hasRemaining() ? fieldBytes(record.data().remaining()) : 0)
                    + fieldBytes(record.explicitHashKey());
            total += fieldBytes(sizes[i]);
        }
        byte[] bytes = new byte[total];
        CodedOutputStream output = CodedOutputStream.newInstance(bytes);
        try {
            for (int i = 0; i < sizes.length; i++) {
                writeLength(output, PackedRecords.RECORDS_FIELD_NUMBER, sizes[i]);
                pack(records.get(i), output);
            }
        } catch (IOException e) {
            throw new IllegalStateException("a record was changed while it was sent", e);
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    /** The reverse of {@link #pack}. */
    static List<PackedRecord> parse(ByteString packed) {
        try {
            return PackedRecords.parseFrom(packed).getRecordsList();
        } catch (IOException e) {
            throw new UncheckedIOException("unreadable records", e);
        }
    }

    private static void pack(OutgoingRecord record, CodedOutputStream output) throws IOException {
        if (!record.partitionKey().isEmpty()) {
            output.writeString(PackedRecord.PARTITION_KEY_FIELD_NUMBER, record.partitionKey());
        }
        if (record.data().hasRemaining()) {
            writeLength(output, PackedRecord.DATA_FIELD_NUMBER, record.data().remaining());
            output.write(record.data().duplicate());
        }
        if (!record.explicitHashKey().isEmpty()) {
            output.writeString(PackedRecord.EXPLICIT_HASH_KEY_FIELD_NUMBER, record.explicitHashKey());
        }
    }

    private static void writeLength(CodedOutputStream output, int field, int length) throws IOException {
        output.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        output.writeUInt32NoTag(length);
    }

    private static int fieldBytes(String text) {
        return text.isEmpty() ? 0 : 1 + CodedOutputStream.computeStringSizeNoTag(text);
    }

    private static int fieldBytes(int length) {
        return 1 + CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    }
}
