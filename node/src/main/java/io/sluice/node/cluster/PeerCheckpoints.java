package io.sluice.node.cluster;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.CheckpointSource;
import io.sluice.node.raft.LogPosition;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.SegmentTransfer;
import io.sluice.peer.v1.FetchCheckpointRequest;
import io.sluice.peer.v1.FetchCheckpointResponse;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

/** Fetches checkpoints from peers. Each file is verified by its checksum and fsynced. */
public final class PeerCheckpoints implements CheckpointSource {
    private static final long FETCH_MILLIS_MAX = TimeUnit.HOURS.toMillis(2);

    private final PeerLinks links;
    private final SegmentTransfer segments;
    private final Counter fetchedBytes;

    public PeerCheckpoints(PeerLinks links, SegmentTransfer segments, MeterRegistry meters) {
        this.segments = segments;
        this.fetchedBytes = Counter.builder("sluice.snapshot.fetched")
                .baseUnit("bytes")
                .description("snapshots that this node fetched from leaders")
                .register(meters);
        this.links = links;
    }

    @Override
    public LogPosition fetch(NodeId from, TabletId tablet, Path into) throws IOException {
        return download(from, tablet, into, List.of());
    }

    @Override
    public LogPosition fetch(NodeId from, TabletId tablet, Path into, Path own) throws IOException {
        List<Keys.InLine> held = segments.held(own);
        LogPosition position = download(from, tablet, into, held);
        segments.complete(into, own, held);
        return position;
    }

    private LogPosition download(NodeId from, TabletId tablet, Path into, List<Keys.InLine> held) throws IOException {
        try {
            Iterator<FetchCheckpointResponse> pieces = links.to(from)
                    .blockingStub(FETCH_MILLIS_MAX)
                    .fetchCheckpoint(FetchCheckpointRequest.newBuilder()
                            .setTablet(tablet.value())
                            .addAllHeld(held.stream()
                                    .map(key -> ByteString.copyFrom(Keys.IN_LINE.encode(key)))
                                    .toList())
                            .build());
            FetchCheckpointResponse first = pieces.next();
            while (true) {
                FetchCheckpointResponse piece = pieces.next();
                if (piece.getEnd()) {
                    return new LogPosition(first.getTerm(), first.getIndex());
                }
                receiveFile(into, piece, pieces);
            }
        } catch (StatusRuntimeException e) {
            throw new IOException("checkpoint of " + tablet + " from " + from + ": " + e.getStatus(), e);
        }
    }

    private void receiveFile(Path into, FetchCheckpointResponse first, Iterator<FetchCheckpointResponse> pieces)
            throws IOException {
        Path file = into.resolve(first.getFile()).normalize();
        if (!file.startsWith(into)) {
            throw new IOException("a checkpoint's file lies outside of it: " + first.getFile());
        }
        Path parent = file.getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        CRC32C checksum = new CRC32C();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            FetchCheckpointResponse piece = first;
            channel.position(first.getOffset());
            while (true) {
                checksum.update(piece.getData().asReadOnlyByteBuffer());
                var data = piece.getData().asReadOnlyByteBuffer();
                fetchedBytes.increment(data.remaining());
                while (data.hasRemaining()) {
                    channel.write(data);
                }
                if (piece.getLastOfFile()) {
                    break;
                }
                piece = pieces.next();
            }
            if ((int) checksum.getValue() != piece.getCrc32C()) {
                throw new IOException("checksum of " + first.getFile() + " does not match");
            }
            channel.force(true);
        }
    }
}
