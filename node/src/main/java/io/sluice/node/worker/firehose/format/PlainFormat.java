package io.sluice.node.worker.firehose.format;

import com.google.protobuf.ByteString;
import io.airlift.compress.zstd.ZstdOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.zip.GZIPOutputStream;

/**
 * The records as they are, one after the other.
 *
 * @param newlines whether a record that does not end with a newline gets one, unless it is compressed
 */
public record PlainFormat(Compression compression, boolean newlines, RecordRules rules) implements ObjectFormat {
    /** Of the whole object. */
    public enum Compression {
        NONE,
        GZIP,
        ZSTD;

        public byte[] apply(byte[] plain) throws IOException {
            if (this == NONE) {
                return plain;
            }
            ByteString.Output packed = ByteString.newOutput();
            try (OutputStream out =
                    this == GZIP ? new GZIPOutputStream(packed, 1 << 13) : new ZstdOutputStream(packed)) {
                out.write(plain);
            }
            return packed.toByteString().toByteArray();
        }
    }

    @Override
    public Optional<byte[]> encode(
            List<UserRecord> records, BiConsumer<UserRecord, String> rejected, LongConsumer grown) throws IOException {
        ByteBuffer joined = ByteBuffer.allocate(records.stream()
                .mapToInt(record -> record.data().size() + (needsNewline(record.data()) ? 1 : 0))
                .sum());
        for (UserRecord record : records) {
            record.data().copyTo(joined);
            if (needsNewline(record.data())) {
                joined.put((byte) '\n');
            }
        }
        return Optional.of(compression.apply(joined.array()));
    }

    @Override
    public String extension() {
        return switch (compression) {
            case NONE -> "";
            case GZIP -> ".gz";
            case ZSTD -> ".zst";
        };
    }

    private boolean needsNewline(ByteString data) {
        return newlines
                && (data.isEmpty() || data.byteAt(data.size() - 1) != '\n')
                && (rules == RecordRules.LOOSE || RecordJson.compression(data).isEmpty());
    }
}
