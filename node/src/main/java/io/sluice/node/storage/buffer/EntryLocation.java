package io.sluice.node.storage.buffer;

import io.sluice.node.model.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the Raft log has the bytes of an entry.
 *
 * @param data the encoded commands
 * @param offset of their first byte in the file
 */
public record EntryLocation(Bytes data, LogFile file, int offset) {
    int end() {
        return offset + data.size();
    }

    boolean sharesFileWith(EntryLocation other) {
        return file.first() == other.file.first();
    }

    /** A file of the log. */
    public interface LogFile {
        /** The index of its first entry. */
        long first();

        /** Its path once it is fsynced and will never change; empty before, and after it was purged. */
        Optional<Path> closed() throws IOException;
    }
}
