package io.sluice.node.raft.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;

/**
 * Tells a torn write at the end of a log from an altered entry, which Ratis would both cut off with all that follows.
 * The sectors of an unfinished write reach the disk in any order, but those that did not still hold zeros. So a whole
 * entry that follows a bad one without such a sector between them proves damage. An altered last entry goes unnoticed.
 */
final class LogTail {
    private static final int SECTOR_BYTES = 512;
    private static final int TERM_TAG = 1 << 3;
    private static final int INDEX_TAG = 2 << 3;

    private LogTail() {}

    /** Takes the offset and the index that follow the readable entries. */
    static boolean isAltered(byte[] file, int offset, long index) {
        for (int at = offset; at < file.length; at++) {
            if ((at == offset || at % SECTOR_BYTES == 0) && isZeroToEndOfSector(file, at)) {
                return false;
            }
            if (isWholeEntry(file, at, index, index + at - offset)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isZeroToEndOfSector(byte[] file, int from) {
        return IntStream.range(from, Math.min(file.length, (from / SECTOR_BYTES + 1) * SECTOR_BYTES))
                .allMatch(at -> file[at] == 0);
    }

    /** An entry is its length, a message that begins with term and index, and a checksum of both. */
    private static boolean isWholeEntry(byte[] file, int at, long indexMin, long indexMax) {
        int lengthBytes = 1;
        while (lengthBytes < Integer.BYTES && at + lengthBytes < file.length && file[at + lengthBytes - 1] < 0) {
            lengthBytes++;
        }
        if (at + lengthBytes >= file.length || file[at + lengthBytes] != TERM_TAG) {
            return false;
        }
        try {
            CodedInputStream in = CodedInputStream.newInstance(file, at, file.length - at);
            long size = lengthBytes + Integer.toUnsignedLong(in.readRawVarint32());
            in.skipField(in.readTag());
            long index = in.readTag() == INDEX_TAG ? in.readInt64() : 0;
            if (index < indexMin || index > indexMax || at + size + Integer.BYTES > file.length) {
                return false;
            }
            CRC32C sum = new CRC32C();
            sum.update(file, at, (int) size);
            return (int) sum.getValue() == ByteBuffer.wrap(file).getInt(at + (int) size);
        } catch (IOException noEntry) {
            return false;
        }
    }
}
