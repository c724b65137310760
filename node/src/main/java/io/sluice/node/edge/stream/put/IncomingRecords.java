package io.sluice.node.edge.stream.put;

import com.google.protobuf.CodedInputStream;
import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PackedRecords;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.model.Bytes;
import java.io.IOException;
import java.util.List;

/**
 * The records of one put, in either form of the request.
 *
 * @param packed the bytes that the records are slices of; empty for the form of AWS
 */
record IncomingRecords(List<PackedRecord> list, Bytes packed) {
    private static final int RECORDS_MAX = 500;
    private static final int PACKED_RECORDS_MAX = 10_000;

    static IncomingRecords of(PutRecordsRequest request) {
        if (request.getPackedRecords().isEmpty()) {
            requireCount("records", request.getRecordsCount(), RECORDS_MAX);
            return new IncomingRecords(
                    request.getRecordsList().stream()
                            .map(IncomingRecords::convert)
                            .toList(),
                    Bytes.EMPTY);
        }
        StreamErrors.require(request.getRecordsCount() == 0, "A request has either records or packedRecords.");
        Bytes packed = BytesCodec.slice(request.getPackedRecords());
        try {
            requireFewFields(request.getPackedRecords().newCodedInput());
            List<PackedRecord> list =
                    BytesCodec.parse(PackedRecords.parser(), packed).getRecordsList();
            requireCount("packedRecords", list.size(), PACKED_RECORDS_MAX);
            return new IncomingRecords(list, packed);
        } catch (IOException e) {
            throw StreamErrors.invalid("packedRecords is not an encoded PackedRecords: " + e.getMessage());
        }
    }

    boolean isPacked() {
        return packed.size() > 0;
    }

    /** Two bytes can encode a record, so they are counted before any becomes an object. */
    private static void requireFewFields(CodedInputStream input) throws IOException {
        for (int count = 1; !input.isAtEnd(); count++) {
            requireCount("packedRecords", count, PACKED_RECORDS_MAX);
            input.skipField(input.readTag());
        }
    }

    private static void requireCount(String field, int count, int max) {
        if (count == 0 || count > max) {
            throw StreamErrors.violation(field, "have length between 1 and " + max);
        }
    }

    private static PackedRecord convert(PutRecordsRequestEntry entry) {
        return PackedRecord.newBuilder()
                .setPartitionKey(entry.getPartitionKey())
                .setData(entry.getData())
                .setExplicitHashKey(entry.getExplicitHashKey())
                .build();
    }
}
