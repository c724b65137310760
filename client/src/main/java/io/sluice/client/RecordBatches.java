package io.sluice.client;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PackedRecords;
import io.sluice.api.v1.RecordBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Unpacks the records of a response. Generated code would make three more objects for each. */
final class RecordBatches {
    private RecordBatches() {}

    /** Also takes the single records with which older nodes answer. */
    static List<StreamRecord> unpack(String shardId, GetRecordsResponse response) {
        List<StreamRecord> records = new ArrayList<>();
        response.getRecordsList().forEach(record -> records.add(StreamRecord.of(shardId, record)));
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
        byte[] sequence = batch.getFirstSequenceNumberBytes().toByteArray();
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
            RecordId id = new RecordId(shardId, new String(sequence, StandardCharsets.ISO_8859_1));
            records.add(new StreamRecord(id, arrival, key, data));
            increment(sequence);
        }
    }

    private static void increment(byte[] digits) {
        int at = digits.length - 1;
        while (digits[at] == '9') {
            digits[at--] = '0';
        }
        digits[at]++;
    }
}
