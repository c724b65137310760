package io.sluice.node.storage.file;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Lists the table and blob files of RocksDB, and verifies their checksums. */
public final class RocksFiles {
    static final String TABLE_SUFFIX = ".sst";
    static final String BLOB_SUFFIX = ".blob";

    /** Magic number, version 1, the column family of packs; no flags, compression or expiry. It has no checksum. */
    private static final byte[] BLOB_HEADER = ByteBuffer.allocate(30)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(0x248f37)
            .putInt(1)
            .putInt(2)
            .array();

    /** Lengths of key and value, expiry, a checksum of these three, and one of key and value. */
    private static final int RECORD_HEADER_BYTES = 32;

    /** Ends with its checksum. */
    private static final int FOOTER_BYTES = 32;

    private RocksFiles() {}

    /** Whether this is a table or blob file that is missing, unreadable or altered. Reads all of it. */
    public static boolean isDamaged(Path file) {
        try {
            if (isTable(file)) {
                verifyTable(file);
            }
            return file.toString().endsWith(BLOB_SUFFIX) && !isWholeBlobFile(file);
        } catch (IOException | RocksDBException unreadable) {
            return true;
        }
    }

    /** The complete files that a database uses now, oldest first. */
    public static List<Path> live(RocksDB db) throws RocksDBException {
        return db.getLiveFiles(false).files.stream()
                .filter(name -> name.endsWith(TABLE_SUFFIX) || name.endsWith(BLOB_SUFFIX))
                .sorted(Comparator.comparingLong(RocksFiles::number))
                .map(name -> Path.of(db.getName(), name))
                .toList();
    }

    /** The number in the name of a table or blob file. */
    public static long number(String name) {
        return Long.parseLong(name.replaceAll("\\D", ""));
    }

    public static boolean isTable(Path file) {
        return file.toString().endsWith(TABLE_SUFFIX);
    }

    private static void verifyTable(Path file) throws RocksDBException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        }
    }

    /** RocksDB's Java API has no reader for single blob files. */
    private static boolean isWholeBlobFile(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
            boolean whole = Arrays.equals(in.readNBytes(BLOB_HEADER.length), BLOB_HEADER);
            long left = Files.size(file) - BLOB_HEADER.length - FOOTER_BYTES;
            while (whole && left > 0) {
                ByteBuffer header = read(in, RECORD_HEADER_BYTES);
                int length = (int) (header.getLong() + header.getLong());
                int checked = 3 * Long.BYTES;
                whole = checksum(header, checked) == header.getInt(checked)
                        && checksum(read(in, length), length) == header.getInt(checked + Integer.BYTES);
                left -= RECORD_HEADER_BYTES + length;
            }
            ByteBuffer footer = read(in, FOOTER_BYTES);
            int checked = FOOTER_BYTES - Integer.BYTES;
            return whole && checksum(footer, checked) == footer.getInt(checked);
        }
    }

    private static ByteBuffer read(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** CRC-32C, masked as RocksDB stores it. */
    private static int checksum(ByteBuffer bytes, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes.slice(0, length));
        return Integer.rotateRight((int) sum.getValue(), 15) + 0xa282ead8;
    }
}
