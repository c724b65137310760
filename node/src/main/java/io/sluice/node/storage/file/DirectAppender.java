package io.sluice.node.storage.file;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Appends to a file with direct I/O, where the file system has it. Data that is synced at once gains nothing from the
 * page cache, and filling that takes four times the CPU. Only whole blocks can be written, so the file ends in zeros,
 * and its last block is written again as it fills. Not thread-safe.
 */
public final class DirectAppender implements Closeable {
    static final int BLOCK_BYTES = 4096;

    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    private final FileChannel channel;
    private final ByteBuffer buffer;

    /** Where in the file the buffer begins. */
    private long bufferOffset;

    /** File offset after the last flushed byte, without the padding. */
    private long flushedOffset;

    private long fileBytes;

    private DirectAppender(FileChannel channel, long offset, ByteBuffer memory) throws IOException {
        this.channel = channel;
        this.buffer = memory.duplicate().clear().alignedSlice(BLOCK_BYTES);
        this.bufferOffset = offset - offset % BLOCK_BYTES;
        this.flushedOffset = offset;
        this.fileBytes = channel.size();
        int kept = (int) (offset - bufferOffset);
        // Also fails if the file system needs larger blocks.
        if (Math.max(0, channel.read(buffer.limit(BLOCK_BYTES), bufferOffset)) < kept) {
            throw new EOFException("cannot append at byte " + offset + " of " + fileBytes);
        }
        buffer.clear().position(kept);
    }

    /**
     * Opens or creates a file, and keeps its bytes before {@code offset}.
     *
     * @param memory a direct buffer of at least three blocks, used until {@link #close}; its position stays
     */
    public static DirectAppender open(Path file, long offset, ByteBuffer memory) throws IOException {
        try {
            return open(file, offset, memory, direct());
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException noDirectIo) {
            return open(file, offset, memory, StandardOpenOption.WRITE);
        }
    }

    /** Looked up by name: newer compilers warn of the class, and no option turns that warning off. */
    private static OpenOption direct() throws ReflectiveOperationException {
        Class<?> options = Class.forName("com.sun.nio.file.ExtendedOpenOption");
        return (OpenOption) options.getField("DIRECT").get(null);
    }

    static DirectAppender open(Path file, long offset, ByteBuffer memory, OpenOption mode) throws IOException {
        Set<OpenOption> options =
                new HashSet<>(List.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        options.add(mode);
        FileChannel channel = FileChannel.open(file, options);
        try {
            return new DirectAppender(channel, offset, memory);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Rounds up to a multiple of the block size. */
    public static int wholeBlocks(int bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    /** Where the next byte goes. */
    public long offset() {
        return bufferOffset + buffer.position();
    }

    /** The buffer, with room for so many bytes. What the caller puts at its position is appended. */
    public ByteBuffer reserve(int bytes) throws IOException {
        if (bytes > buffer.remaining()) {
            flush(0);
        }
        if (bytes > buffer.remaining()) {
            throw new IOException(bytes + " bytes do not fit a write buffer of " + buffer.capacity());
        }
        return buffer;
    }

    /** Appends and consumes any number of bytes. */
    public void append(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            int step = Math.min(bytes.remaining(), reserve(1).remaining());
            buffer.put(bytes.slice(bytes.position(), step));
            bytes.position(bytes.position() + step);
        }
    }

    /**
     * Writes what was appended, without syncing it. If the file must grow for fewer bytes than {@code preallocated}, it
     * gets so many more zeros: the next syncs then need not record a new length.
     */
    public void flush(int preallocated) throws IOException {
        long end = offset();
        if (end == flushedOffset) {
            return;
        }
        int filled = buffer.position();
        int ahead = end > fileBytes && end - flushedOffset < preallocated ? preallocated : 0;
        int padded = Math.min(buffer.capacity(), wholeBlocks(filled + ahead));
        ByteBuffer blocks = buffer.duplicate().limit(padded);
        while (blocks.hasRemaining()) {
            blocks.put(ZEROS, 0, Math.min(ZEROS.length, blocks.remaining()));
        }
        blocks.flip();
        while (blocks.hasRemaining()) {
            channel.write(blocks, bufferOffset + blocks.position());
        }
        fileBytes = Math.max(fileBytes, bufferOffset + padded);
        flushedOffset = end;
        int complete = filled - filled % BLOCK_BYTES;
        bufferOffset += complete;
        buffer.flip().position(complete).compact();
    }

    /** Makes what was flushed durable. */
    public void sync() throws IOException {
        channel.force(false);
    }

    /** Cuts off all that follows the flushed bytes. Nothing may be appended afterwards. */
    public void trim() throws IOException {
        channel.truncate(flushedOffset);
    }

    public boolean isOpen() {
        return channel.isOpen();
    }

    /** Does not flush. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}
