package io.sluice.node.storage.pack;

import com.google.protobuf.ByteString;
import io.sluice.node.storage.rocks.TableLocation;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Groups rows, given in key order, into packs and adds them to a batch. */
final class Packing {
    private final TableLocation location;
    private final WriteBatch batch;
    private List<byte[]> keys = new ArrayList<>();
    private List<ByteString> rows = new ArrayList<>();
    private int rowBytes;

    Packing(TableLocation location, WriteBatch batch) {
        this.location = location;
        this.batch = batch;
    }

    void add(byte[] key, ByteString row) throws RocksDBException {
        if (!keys.isEmpty() && !PackKeys.isOneLine(keys.get(0), key)) {
            end();
        }
        keys.add(key);
        rows.add(row);
        rowBytes += row.size();
        if (keys.size() == Pack.ROWS_MAX || rowBytes >= Pack.ROW_BYTES_FULL) {
            end();
        }
    }

    /** Finishes the current pack. Call it when the next row must not join it, and after the last row. */
    void end() throws RocksDBException {
        if (keys.isEmpty()) {
            return;
        }
        Pack pack = new Pack(PackKeys.of(keys), rows);
        byte[] at = keys.get(keys.size() - 1);
        batch.put(location.family(), location.at(at), pack.index().encode(at));
        batch.put(location.family(), location.packAt(at), pack.encode(at));
        keys = new ArrayList<>();
        rows = new ArrayList<>();
        rowBytes = 0;
    }
}
