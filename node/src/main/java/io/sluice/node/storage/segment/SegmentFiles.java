package io.sluice.node.storage.segment;

import io.sluice.node.model.Bytes;
import io.sluice.node.storage.buffer.SegmentPointer;
import io.sluice.node.storage.file.DirectAppender;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The file operations on the segments of one store. Tests of power loss observe them by overriding. */
public class SegmentFiles {
    private static final String SUFFIX = StoreFiles.SEGMENT_SUFFIX;
    private static final int WRITE_BUFFER_BYTES = 512 << 10;

    private final Path dir;
    private @Nullable ByteBuffer writeBuffer;

    public SegmentFiles(Path dir) {
        this.dir = dir;
    }

    public final Path path(long file) {
        return dir.resolve(HexFormat.of().toHexDigits(file) + SUFFIX);
    }

    public final List<Long> list() throws IOException {
        return StoreFiles.list(dir).stream()
                .map(path -> path.getFileName().toString())
                .filter(name -> name.matches("[0-9a-f]{16}\\" + SUFFIX))
                .map(name -> HexFormat.fromHexDigitsToLong(name.replace(SUFFIX, "")))
                .toList();
    }

    /** Empty if the file is missing, short or unreadable, or has other bytes. */
    final Optional<byte[]> read(SegmentPointer pointer) {
        byte[] row = new byte[pointer.length()];
        try (RandomAccessFile file = new RandomAccessFile(path(pointer.file()).toFile(), "r")) {
            file.seek(pointer.offset());
            file.readFully(row);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
        return pointer.matches(new Bytes(row)) ? Optional.of(row) : Optional.empty();
    }

    /** Writes rows after the earlier ones, and zeros up to the end of a block. One thread at a time. */
    public void append(long file, long offset, List<Bytes> rows) throws IOException {
        if (writeBuffer == null) {
            writeBuffer = ByteBuffer.allocateDirect(WRITE_BUFFER_BYTES);
        }
        try (DirectAppender out = DirectAppender.open(path(file), offset, writeBuffer)) {
            for (Bytes row : rows) {
                out.append(row.buffer());
            }
            out.flush(0);
        }
    }

    /** Gives a closed file of the Raft log a second name as a segment file. */
    public void linkLog(long file, Path log) throws IOException {
        Files.createLink(path(file), log);
    }

    /** Writes a row in its place again. */
    final void repair(long file, long offset, Bytes row) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(path(file).toFile(), "rw")) {
            out.seek(offset);
            out.write(row.array());
        }
    }

    public void sync(long file) throws IOException {
        SmallFile.sync(path(file));
    }

    public void syncDirectory() throws IOException {
        SmallFile.sync(dir);
    }

    public void delete(long file) throws IOException {
        Files.deleteIfExists(path(file));
    }

    /** Leaves out a missing file: either it is obsolete, or the copy finds it damaged as this store does. */
    public final void link(long file, SegmentFiles target) throws IOException {
        try {
            Files.createLink(target.path(file), path(file));
        } catch (NoSuchFileException missing) {
            // See above.
        }
    }
}
