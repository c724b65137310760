package io.sluice.node.edge.stream.read;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.JournalBatch;
import io.sluice.record.v1.StoredRecord;
import io.sluice.record.v1.StoredRecords;
import java.io.IOException;
import java.util.List;

/** Opens the batches of a shard, without copying their data. */
public final class StoredBatches {
    private StoredBatches() {}

    public static List<StoredRecord> decode(Bytes decrypted) {
        try {
            return BytesCodec.parse(StoredRecords.parser(), decrypted).getRecordsList();
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableData("Stored records are damaged: " + e.getMessage());
        }
    }

    /**
     * The decrypted part that begins with record {@code from}. It has that record, and ends with the first that
     * reaches a limit.
     */
    static JournalBatch slice(JournalBatch stored, long from, int countMax, long bytesMax, PayloadCipher cipher) {
        JournalBatch batch =
                new JournalBatch(stored.first(), stored.count(), stored.millis(), cipher.decrypt(stored.records()));
        if (from == batch.first() && batch.count() <= countMax && batch.size() <= bytesMax) {
            return batch;
        }
        try {
            CodedInputStream records = BytesCodec.wrap(batch.records()).newCodedInput();
            for (long skipped = batch.first(); skipped < from; skipped++) {
                records.skipField(records.readTag());
            }
            int start = records.getTotalBytesRead();
            int count = 0;
            do {
                records.skipField(records.readTag());
                count++;
            } while (count < countMax && records.getTotalBytesRead() - start < bytesMax && !records.isAtEnd());
            return new JournalBatch(
                    from, count, batch.millis(), batch.records().slice(start, records.getTotalBytesRead()));
        } catch (IOException e) {
            throw new UnreadableData("Stored records are damaged: " + e.getMessage());
        }
    }
}
