package io.sluice.node.storage;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.buffer.EntryLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Files of entries with bytes around their rows, as the Raft log has them. */
public final class FakeLog {
    private static final Bytes HEADER = new Bytes(new byte[13]);

    private final Path directory;
    private int open;

    /** An entry and its rows, which are slices of it. */
    public record Logged(EntryLocation location, Map<Keys.InLine, Bytes> rows) {}

    private record File(FakeLog log, int number) implements EntryLocation.LogFile {
        @Override
        public long first() {
            return number;
        }

        @Override
        public Optional<Path> closed() {
            return Optional.of(log.path(number)).filter(path -> number < log.open && Files.exists(path));
        }
    }

    public FakeLog(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    public Path path(int number) {
        return directory.resolve("log" + number);
    }

    public Logged append(Keys.InLine key, Bytes row) throws IOException {
        return append(Map.of(key, row));
    }

    public Logged append(Map<Keys.InLine, Bytes> rows) throws IOException {
        Bytes whole = Bytes.join(List.of(HEADER, HEADER, Bytes.join(List.copyOf(rows.values())), HEADER));
        int offset = write(whole) + HEADER.size();
        Map<Keys.InLine, Bytes> slices = new LinkedHashMap<>();
        int at = 2 * HEADER.size();
        for (Map.Entry<Keys.InLine, Bytes> row : rows.entrySet()) {
            slices.put(row.getKey(), whole.slice(at, at + row.getValue().size()));
            at += row.getValue().size();
        }
        Bytes data = whole.slice(HEADER.size(), whole.size());
        return new Logged(new EntryLocation(data, new File(this, open), offset), slices);
    }

    /** Appends bytes of which the store learns nothing, and returns their offset. */
    public int write(Bytes bytes) throws IOException {
        int offset = (int) path(open).toFile().length();
        Files.write(path(open), bytes.array(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return offset;
    }

    public void roll() {
        open++;
    }
}
