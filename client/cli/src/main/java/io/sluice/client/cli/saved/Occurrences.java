package io.sluice.client.cli.saved;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Counts how often each digest has occurred. The counts are a hash table with linear probing in a temporary file, so
 * that they take no memory. The file is made at the first count, and ends with the process. For one thread.
 */
final class Occurrences implements Closeable {
    /** A digest and its count, which is 0 in a free slot. */
    private static final int SLOT_BYTES = 2 * Long.BYTES;

    private static final long SLOTS_FIRST = 1 << 12;

    private final ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
    private @Nullable FileChannel table;

    /** A power of two, and at least twice {@link #used}. */
    private long slots = SLOTS_FIRST;

    private long used;

    /** Counts one more, and returns the number so far, from 1. */
    long add(long digest) throws IOException {
        if (table == null) {
            table = create();
        } else if (2 * used >= slots) {
            table = doubled(table);
        }
        long count = add(table, digest, 1);
        used += count == 1 ? 1 : 0;
        return count;
    }

    private long add(FileChannel file, long digest, long more) throws IOException {
        long index = digest & (slots - 1);
        while (read(file, index) != 0 && slot.getLong(0) != digest) {
            index = (index + 1) & (slots - 1);
        }
        long count = slot.getLong(Long.BYTES) + more;
        slot.clear().putLong(digest).putLong(count).flip();
        while (slot.hasRemaining()) {
            file.write(slot, index * SLOT_BYTES + slot.position());
        }
        return count;
    }

    /** Reads a slot into {@link #slot}, and returns its count. Slots beyond the end of the file are free. */
    private long read(FileChannel file, long index) throws IOException {
        slot.clear().putLong(0, 0).putLong(Long.BYTES, 0);
        int count = 0;
        while (slot.hasRemaining() && count >= 0) {
            count = file.read(slot, index * SLOT_BYTES + slot.position());
        }
        return slot.getLong(Long.BYTES);
    }

    private FileChannel doubled(FileChannel old) throws IOException {
        try (old) {
            FileChannel larger = create();
            long oldSlots = slots;
            slots *= 2;
            for (long index = 0; index < oldSlots; index++) {
                long count = read(old, index);
                if (count != 0) {
                    add(larger, slot.getLong(0), count);
                }
            }
            return larger;
        }
    }

    private static FileChannel create() throws IOException {
        return FileChannel.open(
                Files.createTempFile("sluice-import", ".counts"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    @Override
    public void close() throws IOException {
        if (table != null) {
            table.close();
        }
    }
}
