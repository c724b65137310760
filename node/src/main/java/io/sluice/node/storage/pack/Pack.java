package io.sluice.node.storage.pack;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.record.v1.PackRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Neighbouring rows with user payloads, stored as one RocksDB value. A backlog of millions of messages then needs a
 * thirtieth of the entries in the LSM tree, and reading one row also reads the next ones. The {@link PackIndex} tells
 * which rows are live.
 *
 * @param keys keys of the rows
 * @param rows encoded rows
 */
public record Pack(PackKeys keys, List<ByteString> rows) {
    /** Maximum number of rows in a pack. */
    static final int ROWS_MAX = 64;

    /** Bytes of rows at which a pack is full: 32 KiB. Reading one row reads the whole pack. */
    static final int ROW_BYTES_FULL = 32 << 10;

    /** Bytes of the CRC-32C after the record. */
    private static final int SUM_BYTES = Integer.BYTES;

    /**
     * Decodes the pack stored at a key. The rows refer to the given bytes and are not copied.
     *
     * @throws IOException if the checksum does not match or the record cannot be parsed
     */
    static Pack decode(byte[] at, byte[] bytes) throws IOException {
        int length = bytes.length - SUM_BYTES;
        if (length < 0 || ByteBuffer.wrap(bytes).getInt(length) != sum(bytes, length)) {
            throw new IOException("its checksum does not match");
        }
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes, 0, length).newCodedInput();
        in.enableAliasing(true);
        PackRecord record = PackRecord.parseFrom(in);
        return new Pack(PackKeys.decode(at, record.getRunsList()), record.getRowsList());
    }

    byte[] encode(byte[] at) {
        PackRecord record = PackRecord.newBuilder()
                .addAllRuns(keys.runs(at))
                .addAllRows(rows)
                .build();
        int length = record.getSerializedSize();
        byte[] bytes = new byte[length + SUM_BYTES];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 0, length);
        try {
            record.writeTo(out);
        } catch (IOException e) {
            throw new IllegalStateException("a record is longer than it says", e);
        }
        ByteBuffer.wrap(bytes).putInt(length, sum(bytes, length));
        return bytes;
    }

    private static int sum(byte[] bytes, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }

    /** Creates the index of a pack in which all rows are live. */
    PackIndex index() {
        return new PackIndex(
                keys, rows.size(), rows.stream().mapToInt(ByteString::size).sum());
    }

    /** Copy with only the rows that are in an index, which may have been read at another moment. */
    Pack only(PackIndex index) {
        PackKeys living = keys.keep(index.keys()::has);
        if (living == keys) {
            return this;
        }
        List<ByteString> livingRows = new ArrayList<>();
        for (int i = 0; i < living.size(); i++) {
            livingRows.add(required(living.get(i)));
        }
        return new Pack(living, livingRows);
    }

    /** Returns the encoded row of a key that is in the index. */
    public ByteString required(byte[] key) {
        ByteString row = row(key);
        if (row == null) {
            throw new StoreFailure("a row is not in its pack", null);
        }
        return row;
    }

    /** Returns the encoded row of a key, live or deleted; null if there is none. */
    @Nullable
    ByteString row(byte[] key) {
        int place = keys.find(key);
        return place < 0 ? null : rows.get(place);
    }
}
