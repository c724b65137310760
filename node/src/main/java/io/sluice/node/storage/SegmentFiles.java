package io.sluice.node.storage;

import io.sluice.node.command.Bytes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The file operations on the segments of one store. Tests of power loss observe them by overriding. */
class SegmentFiles {
    private static final String SUFFIX = StoreFiles.SEGMENT_SUFFIX;
    private static final int BUFFER_BYTES = 64 << 10;

    private final Path dir;

    SegmentFiles(Path dir) {
        this.dir = dir;
    }

    final Path path(long file) {
        return dir.resolve(HexFormat.of().toHexDigits(file) + SUFFIX);
    }

    final List<Long> list() throws IOException {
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

    void write(long file, long offset, List<Bytes> rows) throws IOException {
        try (FileChannel channel = FileChannel.open(path(file), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            OutputStream out =
                    new BufferedOutputStream(Channels.newOutputStream(channel.position(offset)), BUFFER_BYTES);
            for (Bytes row : rows) {
                ByteBuffer bytes = row.buffer();
                int start = bytes.arrayOffset() + bytes.position();
                out.write(bytes.array(), start, bytes.remaining());
            }
            out.flush();
        }
    }

    void sync(long file) throws IOException {
        SmallFile.sync(path(file));
    }

    void syncDirectory() throws IOException {
        SmallFile.sync(dir);
    }

    void delete(long file) throws IOException {
        Files.deleteIfExists(path(file));
    }

    /** Leaves out a missing file: either it is obsolete, or the copy finds it damaged as this store does. */
    final void link(long file, SegmentFiles target) throws IOException {
        try {
            Files.createLink(target.path(file), path(file));
        } catch (NoSuchFileException missing) {
            // See above.
        }
    }
}
