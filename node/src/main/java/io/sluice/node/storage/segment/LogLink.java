package io.sluice.node.storage.segment;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.buffer.LoggedRows;
import io.sluice.node.storage.buffer.SegmentPointer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a closed file of the Raft log a segment file, by a hard link that outlives the purge of the log. */
record LogLink(SegmentFiles files, LoggedRows logged) {
    private static final Logger LOG = LoggerFactory.getLogger(LogLink.class);
    private static final int CHECKED_BYTES = 1024;

    /**
     * Creates a segment file, not yet fsynced, and returns pointers to those of a stream's rows that it has. Returns
     * none and leaves no file if the rows must be copied instead.
     */
    Map<Keys.InLine, SegmentPointer> link(long file, Map<Keys.InLine, Bytes> rows) {
        try {
            Optional<Path> log = logged.closedFileFilledBy(rows.values());
            return log.isPresent() ? link(file, rows, log.get()) : Map.of();
        } catch (IOException e) {
            LOG.warn("cannot keep a log file as a segment file, copying its records reason={}", e.toString());
            return Map.of();
        }
    }

    private Map<Keys.InLine, SegmentPointer> link(long file, Map<Keys.InLine, Bytes> rows, Path log)
            throws IOException {
        Map<Keys.InLine, SegmentPointer> pointers = new LinkedHashMap<>();
        rows.forEach((key, row) ->
                logged.offset(row).ifPresent(offset -> pointers.put(key, SegmentPointer.to(row, file, offset))));
        files.linkLog(file, log);
        // Offsets are sums of the sizes before them, so an error in any of those shows in the last.
        Map.Entry<Keys.InLine, SegmentPointer> last = Collections.max(
                pointers.entrySet(), Map.Entry.comparingByValue(Comparator.comparingInt(SegmentPointer::offset)));
        int offset = last.getValue().offset();
        if (!hasBothEnds(file, offset, Objects.requireNonNull(rows.get(last.getKey())))) {
            files.delete(file);
            throw new IOException(log + " does not have the expected bytes at " + offset);
        }
        return pointers;
    }

    /** One end alone could match at a wrong offset, if the row repeats itself. */
    private boolean hasBothEnds(long file, int offset, Bytes row) {
        int length = Math.min(CHECKED_BYTES, row.size());
        return IntStream.of(0, row.size() - length)
                .mapToObj(from -> SegmentPointer.to(row.slice(from, from + length), file, offset + from))
                .allMatch(end -> files.read(end).isPresent());
    }
}
