package io.sluice.client;

import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.PutRecordsResultEntry;
import io.sluice.api.v1.PutRecordsRun;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ids of consecutive records of a shard. */
final class RecordIds {
    private final String shardId;
    private final byte[] digits;

    RecordIds(String shardId, String firstSequenceNumber) {
        this.shardId = shardId;
        this.digits = firstSequenceNumber.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** For each record of a put, in either form of the response; null for one that was not stored. */
    static List<@Nullable RecordId> of(PutRecordsResponse response) {
        List<@Nullable RecordId> all = new ArrayList<>();
        for (PutRecordsResultEntry entry : response.getRecordsList()) {
            all.add(isStored(entry) ? new RecordId(entry.getShardId(), entry.getSequenceNumber()) : null);
        }
        for (PutRecordsRun run : response.getRunsList()) {
            PutRecordsResultEntry first = run.getFirst();
            RecordIds ids = new RecordIds(first.getShardId(), first.getSequenceNumber());
            for (int i = 0; i < run.getCount(); i++) {
                all.add(isStored(first) ? ids.next() : null);
            }
        }
        return all;
    }

    private static boolean isStored(PutRecordsResultEntry entry) {
        return entry.getErrorCode().isEmpty();
    }

    RecordId next() {
        RecordId id = new RecordId(shardId, new String(digits, StandardCharsets.ISO_8859_1));
        int at = digits.length - 1;
        while (digits[at] == '9') {
            digits[at--] = '0';
        }
        digits[at]++;
        return id;
    }
}
