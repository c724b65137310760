package io.sluice.node.command.codec;

import com.google.protobuf.ByteString;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.NamedValueRecord;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What all generated codecs convert by hand. */
public interface ValueCodec {
    /** For a {@code oneof} without a known field. */
    default RuntimeException unknown(String what) {
        return new LaterFormatException("a " + what + " is unknown here");
    }

    default ByteString encodeBytes(Bytes bytes) {
        return BytesCodec.wrap(bytes);
    }

    default Bytes decodeBytes(ByteString bytes) {
        return BytesCodec.keep(bytes);
    }

    /** Instead of {@link #decodeBytes}, for bytes that may hold on to their whole message. */
    default Bytes slice(ByteString bytes) {
        return BytesCodec.slice(bytes);
    }

    /** In the order of the names, which a protobuf map does not keep. */
    default List<NamedValueRecord> encodeValues(SortedMap<String, String> values) {
        return values.entrySet().stream()
                .map(entry -> NamedValueRecord.newBuilder()
                        .setName(entry.getKey())
                        .setValue(entry.getValue())
                        .build())
                .toList();
    }

    default SortedMap<String, String> decodeValues(List<NamedValueRecord> records) {
        SortedMap<String, String> values = new TreeMap<>();
        records.forEach(record -> values.put(record.getName(), record.getValue()));
        return values;
    }
}
