package io.sluice.client.cli.saved;

import static com.google.common.base.Preconditions.checkArgument;

import io.sluice.client.OutgoingRecord;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** Reads the records that {@code stream get -o json} writes. */
public final class SavedStreamRecord {
    private static final Set<String> FIELDS =
            Set.of("shard", "sequence_number", "arrival", "key", "data", "data_base64");

    private SavedStreamRecord() {}

    /** @throws IllegalArgumentException if the line is not such a record */
    public static OutgoingRecord parse(String line) {
        RecordFields fields = new RecordFields(JsonRecords.parse(line));
        byte[] data = data(fields);
        checkArgument(!fields.text("key").isEmpty(), "it has no key");
        return OutgoingRecord.of(fields.text("key"), data);
    }

    static boolean is(RecordFields fields) {
        return !fields.has("body") && fields.has("key") && (fields.has("data") || fields.has("data_base64"));
    }

    static byte[] data(RecordFields fields) {
        fields.allowOnly(FIELDS, "a record of a stream has key, and data or data_base64");
        checkArgument(fields.has("data") != fields.has("data_base64"), "it needs either data or data_base64");
        return fields.has("data") ? fields.text("data").getBytes(StandardCharsets.UTF_8) : fields.base64("data_base64");
    }
}
