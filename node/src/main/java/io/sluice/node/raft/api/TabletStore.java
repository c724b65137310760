package io.sluice.node.raft.api;

import io.sluice.node.model.TabletId;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.storage.buffer.EntryLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rows of one replica. The store has no write-ahead log; the tablet's Raft log serves as one. A single thread
 * writes. Flushes, checkpoints and reads run on other threads and must not block it for longer than a short read takes.
 */
public interface TabletStore extends AutoCloseable {
    /**
     * Applies one entry. All writes of the function become visible, and later durable, atomically.
     *
     * @param location where the log has the entry, if the store may leave its records there
     */
    <R> R write(Optional<EntryLocation> location, Function<Tx, R> entry);

    /** Reads a consistent state at one applied index. */
    <R> R read(Function<View, R> read);

    /**
     * Runs a long read at one applied index while entries are applied. A store that does not support this blocks writes
     * meanwhile.
     */
    default <R> R scan(Function<View, R> read) {
        return read(read);
    }

    /** Makes everything durable that was written before the call. */
    void flush() throws IOException;

    /** Copies the rows, flushed or not, to a directory that does not exist yet. */
    void checkpoint(Path directory) throws IOException;

    /** Closes without flushing. */
    @Override
    void close();

    /** Opens the rows of a replica; an empty directory becomes an empty store. */
    interface Opener {
        /** Opens the store in an existing directory. */
        TabletStore open(TabletId tablet, Path directory) throws IOException;

        /** Opens a checkpoint read-only, beside the replica's own store. */
        TabletStore openToRead(TabletId tablet, Path directory) throws IOException;
    }
}
