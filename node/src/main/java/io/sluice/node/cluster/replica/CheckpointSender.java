package io.sluice.node.cluster.replica;

import com.google.common.hash.Hashing;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.storage.file.RocksFiles;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.peer.v1.FetchCheckpointResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Sends the files of one checkpoint, with flow control by the receiver. */
public final class CheckpointSender {
    private static final int PIECE_BYTES = 1 << 20;
    private static final long STALL_SECONDS_MAX = 30;

    private final ServerCallStreamObserver<FetchCheckpointResponse> responses;
    private final Semaphore ready = new Semaphore(0);
    private final Request request;

    /**
     * What one receiver needs.
     *
     * @param sender distinguishes this node's files from those of others
     * @param downloaded the versions of files that the receiver has
     * @param damaged is told of a damaged file of RocksDB, which is not sent
     */
    public record Request(String sender, Set<Long> downloaded, Reduction reduction, Consumer<Path> damaged) {}

    /** Deletes the files that the receiver does not need, and tells which others it needs only from an offset. */
    public interface Reduction {
        Map<Path, Integer> apply(Path directory) throws IOException;
    }

    /** Must be created before the gRPC handler returns, because it registers the call's handlers. */
    CheckpointSender(ServerCallStreamObserver<FetchCheckpointResponse> responses, Request request) {
        this.request = request;
        this.responses = responses;
        responses.setOnReadyHandler(ready::release);
        responses.setOnCancelHandler(ready::release);
    }

    /** Sends all files below a directory; blocks until the last chunk has been passed to gRPC. */
    Void send(Path directory, LogPosition position) throws IOException {
        await();
        responses.onNext(FetchCheckpointResponse.newBuilder()
                .setTerm(position.term())
                .setIndex(position.index())
                .build());
        Map<Path, Integer> starts = request.reduction.apply(directory);
        List<FetchCheckpointResponse> missing = new ArrayList<>();
        for (Path file : files(directory)) {
            int start = starts.getOrDefault(file, 0);
            FetchCheckpointResponse.Builder header = FetchCheckpointResponse.newBuilder()
                    .setFile(directory.relativize(file).toString())
                    .setOffset(start)
                    .setVersion(version(file, start));
            if (request.downloaded.contains(header.getVersion())) {
                await();
                responses.onNext(header.setDownloaded(true).build());
            } else {
                missing.add(header.build());
            }
        }
        for (FetchCheckpointResponse header : missing) {
            sendFile(directory.resolve(header.getFile()), header);
        }
        await();
        responses.onNext(FetchCheckpointResponse.newBuilder().setEnd(true).build());
        responses.onCompleted();
        return null;
    }

    void fail(String why) {
        if (!responses.isCancelled()) {
            responses.onError(Status.UNAVAILABLE.withDescription(why).asRuntimeException());
        }
    }

    private long version(Path file, int start) throws IOException {
        String facts = List.of(
                        request.sender, file.getFileName(), Files.size(file), Files.getLastModifiedTime(file), start)
                .toString();
        return StoreFiles.isImmutable(file)
                ? Hashing.sha256().hashUnencodedChars(facts).asLong()
                : 0;
    }

    private void sendFile(Path file, FetchCheckpointResponse header) throws IOException {
        if (RocksFiles.isDamaged(file)) {
            request.damaged.accept(file);
            throw new IOException(header.getFile() + " is damaged");
        }
        CRC32C checksum = new CRC32C();
        long offset = header.getOffset();
        try (InputStream in = Channels.newInputStream(Files.newByteChannel(file).position(offset))) {
            byte[] buffer = new byte[PIECE_BYTES];
            boolean last = false;
            while (!last) {
                int read = in.readNBytes(buffer, 0, buffer.length);
                last = read < buffer.length;
                checksum.update(buffer, 0, read);
                await();
                responses.onNext(header.toBuilder()
                        .setOffset(offset)
                        .setData(UnsafeByteOperations.unsafeWrap(Arrays.copyOf(buffer, read)))
                        .setLastOfFile(last)
                        .setCrc32C(last ? (int) checksum.getValue() : 0)
                        .build());
                offset += read;
            }
        }
    }

    private void await() throws IOException {
        try {
            while (!responses.isReady()) {
                if (responses.isCancelled()) {
                    throw new IOException("the receiver went away");
                }
                if (!ready.tryAcquire(STALL_SECONDS_MAX, TimeUnit.SECONDS)) {
                    throw new IOException("the receiver took nothing for " + STALL_SECONDS_MAX + " s");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> iterator = Files.walk(directory)) {
            return iterator.filter(Files::isRegularFile).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
