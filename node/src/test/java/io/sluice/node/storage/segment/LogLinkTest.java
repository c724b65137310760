package io.sluice.node.storage.segment;

import static io.sluice.node.storage.segment.PayloadRows.key;
import static io.sluice.node.storage.segment.PayloadRows.numbers;
import static io.sluice.node.storage.segment.PayloadRows.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.storage.FakeLog;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.buffer.LoggedRows;
import io.sluice.node.storage.buffer.Segment;
import io.sluice.node.storage.rocks.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files of the log become segment files, and that their records are as safe as copied ones. */
final class LogLinkTest {
    private static final Keys.InLine OTHER_STREAM = new Keys.InLine(new ResourceId(2), 0, 1);

    private final StoreEngine engine = new StoreEngine(StoreConfig.defaults());
    private final Path directory;
    private final FakeLog log;
    private RocksStore store;

    LogLinkTest(@TempDir Path root) throws IOException {
        directory = root.resolve("rows");
        log = new FakeLog(root.resolve("log"));
        store = RocksStore.open(engine, directory, PayloadRows.TABLES);
    }

    @AfterEach
    void close() {
        store.close();
        engine.close();
    }

    @Test
    void recordsAreWrittenOnceOutliveTheLogAndGoWithTheirLastPointer() throws IOException {
        put(0, 8);
        log.roll();
        put(8, 16);
        rollAndReopen(16);

        assertThat(PayloadRows.files(directory)).hasSize(2);
        assertThat(isLinked(0)).isTrue();
        assertThat(isLinked(1)).isTrue();
        Files.delete(log.path(0));
        Files.delete(log.path(1));
        assertThat(store.read(PayloadRows::verified)).isEqualTo(numbers(0, 17));

        PayloadRows.trim(store, 0, 15);
        store.reclaim();
        assertThat(PayloadRows.files(directory)).hasSize(1);
        assertThat(store.read(PayloadRows::verified)).isEqualTo(numbers(15, 17));
    }

    @Test
    void anOpenFileIsCopied() throws IOException {
        put(0, 8);
        store.flush();

        assertThat(PayloadRows.files(directory)).hasSize(1);
        assertThat(isLinked(0)).isFalse();
    }

    @Test
    void aFileWithMuchElseIsCopied() throws IOException {
        put(0, 8);
        log.write(new Bytes(new byte[3 * PayloadRows.BYTES]));
        rollAndReopen(8);

        assertThat(isLinked(0)).isFalse();
        assertThat(store.read(PayloadRows::verified)).isEqualTo(numbers(0, 9));
    }

    @Test
    void aFileOfSmallRowsIsCopied() throws IOException {
        for (int number = 0; number < 64; number++) {
            apply(log.append(key(number), row(number).slice(0, LoggedRows.ROW_BYTES_MIN - 1)));
        }
        rollAndReopen(64);

        assertThat(PayloadRows.files(directory)).hasSize(1);
        assertThat(isLinked(0)).isFalse();
    }

    @Test
    void smallRowsLeaveTheBufferAsSoonAsTheyAreWorthAnAppend() throws IOException {
        int rowBytes = 4_096;
        for (int number = 0; number < Segment.RUN_BYTES_MIN / rowBytes; number++) {
            assertThat(PayloadRows.files(directory)).isEmpty();
            apply(log.append(key(number), row(number).slice(0, rowBytes)));
        }

        await().until(() -> store.stats().segmentBytes() == Segment.RUN_BYTES_MIN);
    }

    @Test
    void anotherStreamDoesNotDependOnTheFile() throws IOException {
        put(0, 7);
        apply(log.append(Map.of(key(7), row(7), OTHER_STREAM, row(99))));
        rollAndReopen(8);
        assertThat(isLinked(0)).isTrue();

        PayloadRows.trim(store, 0, 8);
        store.reclaim();

        assertThat(PayloadRows.files(directory)).isEmpty();
        assertThat(get(OTHER_STREAM)).contains(row(99));
    }

    @Test
    void wrongOffsetsAreNoticed() throws IOException {
        put(0, 8);
        Files.write(
                log.path(0),
                new Bytes(new byte[1])
                        .concat(new Bytes(Files.readAllBytes(log.path(0))))
                        .array());
        rollAndReopen(8);

        assertThat(isLinked(0)).isFalse();
        assertThat(store.read(PayloadRows::verified)).isEqualTo(numbers(0, 9));
    }

    @Test
    void aRowThatIsDeletedAfterItsSpillIsNotFoundInTheKeptBuffer() throws IOException {
        put(0, 8);
        log.roll();
        put(8, 9);
        store.write(tx -> {
            tx.delete(JournalTables.PAYLOADS, key(0));
            return true;
        });

        assertThat(get(key(0))).isEmpty();
        store.flush();
        assertThat(store.read(PayloadRows::verified)).isEqualTo(numbers(1, 9));
    }

    @Test
    void theBufferCountsTheEntriesThatItsRowsKeepOnTheHeap() throws IOException {
        Bytes large = new Bytes(new byte[1 << 20]);
        FakeLog.Logged entry = log.append(Map.of(key(0), row(0).slice(0, 600), OTHER_STREAM, large));
        apply(new FakeLog.Logged(entry.location(), Map.of(key(0), only(entry, key(0)))));
        assertThat(store.stats().overlayBytes()).isLessThan(2_000);

        entry = log.append(Map.of(key(1), row(1), OTHER_STREAM, large));
        apply(new FakeLog.Logged(entry.location(), Map.of(key(1), only(entry, key(1)))));
        assertThat(store.stats().overlayBytes()).isGreaterThan(large.size());
    }

    private static Bytes only(FakeLog.Logged entry, Keys.InLine key) {
        return Objects.requireNonNull(entry.rows().get(key));
    }

    private void put(long from, long to) throws IOException {
        for (long number : numbers(from, to)) {
            apply(log.append(key(number), row(number)));
        }
    }

    private void apply(FakeLog.Logged entry) {
        store.write(entry.location(), tx -> {
            entry.rows().forEach((key, row) -> tx.insert(JournalTables.PAYLOADS, key, row));
            return true;
        });
    }

    /** Begins the next file with one more row. */
    private void rollAndReopen(long number) throws IOException {
        log.roll();
        put(number, number + 1);
        store.flush();
        store.close();
        store = RocksStore.open(engine, directory, PayloadRows.TABLES);
    }

    private Optional<Bytes> get(Keys.InLine key) {
        return store.read(view -> view.get(JournalTables.PAYLOADS, key));
    }

    private boolean isLinked(int number) throws IOException {
        for (Path file : PayloadRows.files(directory)) {
            if (Files.isSameFile(file, log.path(number))) {
                return true;
            }
        }
        return false;
    }
}
