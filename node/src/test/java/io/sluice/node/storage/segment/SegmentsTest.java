package io.sluice.node.storage.segment;

import static io.sluice.node.storage.segment.PayloadRows.append;
import static io.sluice.node.storage.segment.PayloadRows.files;
import static io.sluice.node.storage.segment.PayloadRows.numbers;
import static io.sluice.node.storage.segment.PayloadRows.trim;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.DamagedRowException;
import io.sluice.node.state.Keys;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.SegmentTransfer;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.rocks.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Segment files through deletions, damage and transfers. */
final class SegmentsTest {
    @TempDir
    private Path root;

    @AutoClose
    private final StoreEngine engine = new StoreEngine(StoreConfig.defaults());

    @Test
    void aLongReadKeepsItsFiles() throws IOException {
        try (RocksStore store = open("a")) {
            append(store, 0, 8);
            List<Long> seen = store.scan(view -> {
                trim(store, 0, 8);
                store.reclaim();
                return PayloadRows.verified(view);
            });
            assertThat(seen).isEqualTo(numbers(0, 8));
            store.reclaim();
            assertThat(files(root.resolve("a"))).isEmpty();
        }
    }

    @Test
    @Timeout(60)
    void entriesAreAppliedWhileAReaderWaitsForAFile() throws Exception {
        try (RocksStore store = open("a")) {
            append(store, 0, 8);
            // Opening a named pipe blocks until its other end is opened, like a disk that stalls.
            Path file = files(root.resolve("a")).get(0);
            Path kept = Files.move(file, root.resolve("kept"));
            assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor())
                    .isZero();
            Path pipe = Files.createLink(root.resolve("pipe"), file);
            FutureTask<Optional<Bytes>> read =
                    new FutureTask<>(() -> store.read(view -> view.get(JournalTables.PAYLOADS, PayloadRows.key(2))));
            Thread reader = new Thread(read);
            reader.start();
            await().until(() -> Stream.of(reader.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("open0")));

            CompletableFuture<Boolean> entry = CompletableFuture.supplyAsync(() -> store.write(tx -> true));
            try {
                assertThat(entry).succeedsWithin(Duration.ofSeconds(30));
            } finally {
                Files.move(kept, file, StandardCopyOption.REPLACE_EXISTING);
                Files.newOutputStream(pipe, StandardOpenOption.WRITE).close();
            }
            assertThat(read.get()).contains(PayloadRows.row(2));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void overlappingDeletionsCountEachRowOnce(boolean wholeStream) throws IOException {
        try (RocksStore store = open("a")) {
            append(store, 0, 600);
            PayloadRows.change(store, tx -> {
                for (int end : List.of(560, 560, 600)) {
                    tx.deleteRange(JournalTables.PAYLOADS, PayloadRows.key(0), PayloadRows.key(end));
                }
                tx.delete(JournalTables.PAYLOADS, PayloadRows.key(2));
                if (wholeStream) {
                    tx.deleteRange(
                            JournalTables.PAYLOADS, PayloadRows.key(0), new Keys.InLine(PayloadRows.STREAM, -1L, 0));
                }
            });
            trim(store, 0, 599);
            store.reclaim();
            assertThat(store.read(PayloadRows::verified)).isEqualTo(wholeStream ? List.of() : List.of(599L));
            trim(store, 599, 600);
            store.reclaim();
            assertThat(files(root.resolve("a"))).isEmpty();
        }
    }

    @Test
    void damageIsNamedAndRepairedOnlyFromATrueCopy() throws IOException {
        try (RocksStore store = open("a")) {
            append(store, 0, 8);
            Path file = flipFirstByte();
            assertThatThrownBy(() -> store.read(PayloadRows::verified))
                    .isInstanceOf(DamagedRowException.class)
                    .hasMessageContaining(file.toString());
            assertThat(store.scrub(System.nanoTime())).containsExactly(PayloadRows.key(0));
            assertThat(store.repair(Map.of(PayloadRows.key(0), PayloadRows.row(1))))
                    .isZero();
            assertThat(store.repair(Map.of(PayloadRows.key(0), PayloadRows.row(0))))
                    .isOne();
            assertThat(store.read(PayloadRows::verified)).isEqualTo(numbers(0, 8));
        }
    }

    @Test
    void damageThatNobodyReadsIsFound() throws IOException {
        try (RocksStore store = open("a")) {
            append(store, 0, 8);
            Path file = flipFirstByte();
            long tomorrow = System.nanoTime() + TimeUnit.DAYS.toNanos(1);
            store.scrub(tomorrow);
            assertThat(store.scrub(tomorrow)).containsExactly(PayloadRows.key(0));
            Files.delete(file);
        }
        try (RocksStore store = open("a")) {
            assertThat(store.scrub(System.nanoTime())).hasSize(8);
        }
    }

    @Test
    void aFollowerFetchesOnlyWhatItLacksAndCanPassItOn() throws IOException {
        try (RocksStore leader = open("leader");
                RocksStore follower = open("follower");
                RocksStore third = open("third")) {
            append(leader, 0, 20);
            append(leader, 20, 28);
            trim(leader, 0, 3);
            append(follower, 0, 19);
            append(follower, 19, 20);
            append(third, 0, 4);
            assertThat(transfer(leader, follower, "a")).isEqualTo(8L * PayloadRows.BYTES);
            try (RocksStore installed = open("a")) {
                transfer(installed, third, "b");
            }
        }
        for (String name : List.of("a", "b")) {
            try (RocksStore installed = open(name)) {
                assertThat(installed.read(PayloadRows::verified)).isEqualTo(numbers(3, 28));
                trim(installed, 3, 28);
                installed.reclaim();
                assertThat(files(root.resolve(name))).isEmpty();
            }
        }
    }

    /** Returns the bytes of segment files that had to travel. */
    private long transfer(RocksStore leader, RocksStore follower, String name) throws IOException {
        SegmentTransfer transfer = new SegmentTransfer(engine, PayloadRows.TABLES);
        Path fetched = root.resolve(name);
        Path own = root.resolve(name + "-own");
        leader.checkpoint(fetched);
        follower.checkpoint(own);
        List<Keys.InLine> held = transfer.held(own);
        Map<Path, Integer> starts = transfer.reduce(fetched, held);
        long sent = 0;
        for (Path file : files(fetched)) {
            byte[] bytes = Files.readAllBytes(file);
            Arrays.fill(bytes, 0, starts.getOrDefault(file, 0), (byte) 0);
            sent += bytes.length - starts.getOrDefault(file, 0);
            Files.delete(file);
            Files.write(file, bytes);
        }
        transfer.complete(fetched, own, held);
        return sent;
    }

    private Path flipFirstByte() throws IOException {
        Path file = files(root.resolve("a")).get(0);
        byte[] bytes = Files.readAllBytes(file);
        bytes[0] ^= 1;
        return Files.write(file, bytes);
    }

    private RocksStore open(String name) {
        return RocksStore.open(engine, root.resolve(name), PayloadRows.TABLES);
    }
}
