package io.sluice.node.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.buffer.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Rows for segment files whose content follows from their number. Even and odd numbers are two shards. */
public final class PayloadRows {
    public static final List<Table<?, ?>> TABLES = List.of(JournalTables.PAYLOADS);
    static final ResourceId STREAM = new ResourceId(1);
    static final int BYTES = Segment.RUN_BYTES_MIN / 4;

    private PayloadRows() {}

    public static Keys.InLine key(long number) {
        return new Keys.InLine(STREAM, number % 2, number);
    }

    public static Bytes row(long number) {
        byte[] bytes = new byte[BYTES];
        new Random(number).nextBytes(bytes);
        return new Bytes(bytes);
    }

    public static List<Long> numbers(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    public static void append(RocksStore store, long from, long to) {
        change(
                store,
                tx -> numbers(from, to).forEach(number -> tx.insert(JournalTables.PAYLOADS, key(number), row(number))));
    }

    public static void trim(RocksStore store, long from, long to) {
        change(store, tx -> numbers(from, to).forEach(number -> tx.delete(JournalTables.PAYLOADS, key(number))));
    }

    public static void change(RocksStore store, Consumer<Tx> change) {
        store.write(tx -> {
            change.accept(tx);
            return true;
        });
        store.flush();
    }

    /** The numbers of all rows, after checking their content. */
    public static List<Long> verified(View view) {
        Set<Long> numbers = new TreeSet<>();
        view.scan(JournalTables.PAYLOADS, SegmentIndex.FIRST, SegmentIndex.END, (key, row) -> {
            assertThat(row).isEqualTo(row(key.number()));
            return numbers.add(key.number());
        });
        return List.copyOf(numbers);
    }

    public static List<Path> files(Path dir) throws IOException {
        SegmentFiles files = new SegmentFiles(dir);
        return files.list().stream().map(files::path).toList();
    }
}
