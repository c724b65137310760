package io.sluice.node.storage.buffer;

import io.sluice.node.model.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Knows which payloads of a write buffer are slices of entries in one file of the Raft log, and where that file has
 * them. Such a file can become a segment file, so that the payloads are not written a second time. Changed only while
 * an entry is applied.
 */
public final class LoggedRows {
    /** Smaller rows do not count toward linking a file: copying sorts them by shard, so reads stay sequential. */
    public static final int ROW_BYTES_MIN = 8 << 10;

    /** Fewer bytes of rows are not worth a file. Ratis closes a log file at each new term, however small it is. */
    private static final int FILE_BYTES_MIN = 256 << 10;

    /** A row below {@link #ROW_BYTES_MIN} is copied if its entry is this many times larger, to free that entry. */
    private static final int ENTRY_FACTOR_MAX = 16;

    private final IdentityHashMap<Bytes, Integer> offsets = new IdentityHashMap<>();
    private @Nullable EntryLocation entry;
    private boolean entryCounted;
    private long largeRowBytes;
    private long extraBytes;

    /** Whether an entry is the first of another file, and rows fill the file before it. */
    public boolean isCompletedBy(EntryLocation next) {
        return entry != null && !entry.sharesFileWith(next) && fill(largeRowBytes, entry.end());
    }

    /** Must precede the rows of the entry. Forgets the rows in other files. */
    public void begin(EntryLocation next) {
        if (entry != null && !entry.sharesFileWith(next)) {
            offsets.clear();
            largeRowBytes = 0;
        }
        entry = next;
        entryCounted = false;
    }

    /** Returns the bytes to keep in the write buffer for a new row. */
    public Bytes keep(Bytes row) {
        if (entry == null) {
            return row.compact();
        }
        Bytes data = entry.data();
        OptionalInt offset = row.offsetIn(data);
        if (offset.isEmpty() || row.size() < Math.min(ROW_BYTES_MIN, data.size() / ENTRY_FACTOR_MAX)) {
            return row.compact();
        }
        if (!entryCounted) {
            entryCounted = true;
            extraBytes += data.size();
        }
        offsets.put(row, entry.offset() + offset.getAsInt());
        largeRowBytes += largeBytes(row);
        extraBytes -= row.size();
        return row;
    }

    /** What the rows hold on the heap beyond their own size: the rest of their entries. */
    long extraBytes() {
        return extraBytes;
    }

    /** The file, if it is closed and these rows fill it. */
    public Optional<Path> closedFileFilledBy(Collection<Bytes> rows) throws IOException {
        long bytes = rows.stream()
                .filter(offsets::containsKey)
                .mapToLong(LoggedRows::largeBytes)
                .sum();
        if (entry == null || !fill(bytes, entry.end())) {
            return Optional.empty();
        }
        Optional<Path> file = entry.file().closed();
        return file.isPresent() && fill(bytes, Files.size(file.get())) ? file : Optional.empty();
    }

    /** Where the file has a row; empty if it is elsewhere. */
    public OptionalInt offset(Bytes row) {
        Integer offset = offsets.get(row);
        return offset == null ? OptionalInt.empty() : OptionalInt.of(offset);
    }

    private static int largeBytes(Bytes row) {
        return row.size() >= ROW_BYTES_MIN ? row.size() : 0;
    }

    /** Whether rows fill so much of a file that keeping the rest with them is cheaper than a copy. */
    private static boolean fill(long rowBytes, long fileBytes) {
        return rowBytes >= FILE_BYTES_MIN && rowBytes >= fileBytes - fileBytes / 4;
    }
}
