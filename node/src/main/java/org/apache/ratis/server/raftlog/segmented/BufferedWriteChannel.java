package org.apache.ratis.server.raftlog.segmented;

import io.sluice.node.storage.file.DirectAppender;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.ratis.util.function.CheckedBiFunction;
import org.apache.ratis.util.function.CheckedConsumer;

/**
 * Writes a file of the Raft log with direct I/O. Ratis has no setting for that, so this class takes the place of
 * Ratis's class of the same name, which copies each large entry into the page cache twice, first as zeros. Both write
 * the same format: entries, and then zeros until the file is closed. Not thread-safe.
 */
final class BufferedWriteChannel implements Closeable {
    /** More would write large entries twice; less would make more syncs record the file's length. */
    private static final int PREALLOCATED_BYTES = 128 << 10;

    private final DirectAppender file;
    private long syncedOffset;

    private BufferedWriteChannel(DirectAppender file) {
        this.file = file;
        this.syncedOffset = file.offset();
    }

    static BufferedWriteChannel open(File file, boolean append, ByteBuffer memory) throws IOException {
        if (!append) {
            Files.write(file.toPath(), new byte[0]);
        }
        return new BufferedWriteChannel(DirectAppender.open(file.toPath(), Files.size(file.toPath()), memory));
    }

    void writeToBuffer(int bytes, CheckedConsumer<ByteBuffer, IOException> writer) throws IOException {
        writer.accept(file.reserve(bytes));
    }

    void writeToChannel(ByteBuffer bytes) throws IOException {
        file.append(bytes);
    }

    /** Does nothing, because {@link #flush} preallocates in the same write as the entries. */
    void preallocateIfNecessary(long bytes, CheckedBiFunction<FileChannel, Long, Long, IOException> preallocate) {}

    /** Returns when all that was written is durable. */
    void flush() throws IOException {
        if (file.offset() > syncedOffset) {
            file.flush(PREALLOCATED_BYTES);
            file.sync();
            syncedOffset = file.offset();
        }
    }

    /** Only for settings of Ratis that the node never uses. */
    CompletableFuture<Void> asyncFlush(ExecutorService executor) throws IOException {
        flush();
        return CompletableFuture.allOf();
    }

    @Override
    public void close() throws IOException {
        try (file) {
            if (file.isOpen()) {
                file.trim();
            }
        }
    }
}
