package io.sluice.node.raft;

import io.sluice.node.storage.EntryLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A file of a replica's log.
 *
 * @param first index of its first entry
 */
record LogFile(Path directory, long first, LongSupplier applied) implements EntryLocation.LogFile {
    /** Ratis truncates even a closed file if it ends in entries that are not committed. */
    @Override
    public Optional<Path> closed() throws IOException {
        return LogRetention.segments(directory).stream()
                .filter(file -> file.first() == first && file.last() <= applied.getAsLong())
                .map(LogRetention.Segment::path)
                .findFirst();
    }
}
