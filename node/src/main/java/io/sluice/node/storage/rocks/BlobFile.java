package io.sluice.node.storage.rocks;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * What RocksDB knows of a blob file.
 *
 * @param garbageBytes size of the values whose keys a compaction has dropped
 * @param tables numbers of the table files that refer to this blob file and to no older one
 */
record BlobFile(long number, long bytes, long garbageBytes, List<Long> tables) {
    private static final Pattern LINE = Pattern.compile("blob_file_number: (\\d+) .*? total_blob_bytes: (\\d+) "
            + ".*? linked_ssts: \\{([ \\d]*)} .*? garbage_blob_bytes: (\\d+)");

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** The files of a column family, oldest first. RocksDB's Java API has these figures only as text. */
    static List<BlobFile> list(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
        return LINE.matcher(db.getProperty(family, "rocksdb.sstables"))
                .results()
                .map(line -> new BlobFile(
                        Long.parseLong(line.group(1)),
                        Long.parseLong(line.group(2)),
                        Long.parseLong(line.group(4)),
                        NUMBER.matcher(line.group(3))
                                .results()
                                .map(table -> Long.valueOf(table.group()))
                                .toList()))
                .toList();
    }

    long liveBytes() {
        return bytes - garbageBytes;
    }

    Path path(RocksDB db) {
        return Path.of(db.getName(), String.format(Locale.ROOT, "%06d.blob", number));
    }
}
