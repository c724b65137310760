package io.sluice.node.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.CheckpointSource;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.peer.v1.FetchCheckpointResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who finds too many before him is told to come again, and his stream is not left open. */
@Timeout(20)
final class CheckpointTransfersTest {
    private static final TabletId TABLET = new TabletId(1);

    @Test
    void whatIsTooMuchIsRefusedAtOnce() {
        CountDownLatch never = new CountDownLatch(1);
        Checkpoints slow = new Checkpoints() {
            @Override
            public <R> R withCheckpoint(TabletId tablet, CheckpointSource.Use<R> use) throws IOException {
                try {
                    never.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                throw new IOException("stopped");
            }
        };
        List<Asked> asked = new ArrayList<>();
        try (CheckpointTransfers checkpoints = new CheckpointTransfers()) {
            IntStream.rangeClosed(0, CheckpointTransfers.AT_ONCE + CheckpointTransfers.WAITING_MAX)
                    .forEach(i -> {
                        asked.add(new Asked());
                        checkpoints.ship(
                                TABLET,
                                asked.get(i),
                                slow,
                                new CheckpointSender.Request("n1", Set.of(), directory -> Map.of(), file -> {}));
                    });

            Asked last = asked.remove(asked.size() - 1);
            assertThat(asked).allMatch(each -> each.error == null);
            assertThat(last.error).isNotNull();
            assertThat(Status.fromThrowable(last.error).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        }
    }

    @Test
    void anInterruptedFetchGoesOnWithTheFilesThatItLacks(@TempDir Path root) throws IOException {
        Path source = Files.createDirectories(root.resolve("source"));
        for (String name : List.of("1.seg", "2.seg", "3.seg", "4.seg", "CURRENT")) {
            Files.writeString(source.resolve(name), "x");
        }
        AtomicLong bytes = new AtomicLong();
        CheckpointReceiver receiver =
                new CheckpointReceiver(root.resolve("rows"), root.resolve("downloads"), bytes::addAndGet);
        assertThatThrownBy(() ->
                        receiver.receive(pieces(source, receiver).subList(0, 4).iterator()))
                .isInstanceOf(NoSuchElementException.class);
        Files.delete(source.resolve("1.seg"));
        Files.writeString(source.resolve("2.seg"), "new");
        bytes.set(0);

        receiver.receive(pieces(source, receiver).iterator());

        assertThat(bytes).as("all but 3.seg").hasValue(5);
        assertThat(receiver.downloaded()).hasSize(3);
        assertThat(StoreFiles.list(receiver.into()))
                .hasSize(4)
                .allSatisfy(file -> assertThat(file).hasSameBinaryContentAs(source.resolve(file.getFileName())));
    }

    @Test
    void aDamagedFileOfRocksDbIsNotSent(@TempDir Path source) throws IOException {
        Path file = Files.writeString(source.resolve("000007.blob"), "not a blob file");
        List<Path> damaged = new ArrayList<>();
        CheckpointSender sender = new CheckpointSender(
                new Asked(), new CheckpointSender.Request("n1", Set.of(), directory -> Map.of(), damaged::add));

        assertThatThrownBy(() -> sender.send(source, new LogPosition(1, 1))).hasMessage("000007.blob is damaged");
        assertThat(damaged).containsExactly(file);
    }

    private static List<FetchCheckpointResponse> pieces(Path source, CheckpointReceiver receiver) throws IOException {
        Asked call = new Asked();
        new CheckpointSender(
                        call,
                        new CheckpointSender.Request("n1", receiver.downloaded(), directory -> Map.of(), file -> {}))
                .send(source, new LogPosition(1, 1));
        return call.pieces;
    }

    /** A call of a peer; it takes whatever comes. */
    private static final class Asked extends ServerCallStreamObserver<FetchCheckpointResponse> {
        private final List<FetchCheckpointResponse> pieces = new ArrayList<>();
        private volatile @Nullable Throwable error;

        @Override
        public void onError(Throwable thrown) {
            error = thrown;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void onNext(FetchCheckpointResponse response) {
            pieces.add(response);
        }

        @Override
        public void onCompleted() {}

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}
    }
}
