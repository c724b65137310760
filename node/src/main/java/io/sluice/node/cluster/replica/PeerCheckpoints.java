package io.sluice.node.cluster.replica;

import com.google.common.util.concurrent.RateLimiter;
import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.CheckpointSource;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.CheckpointVerifier;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.SegmentTransfer;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.peer.v1.FetchCheckpointRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches checkpoints from peers, and verifies their content before they are used. */
public final class PeerCheckpoints implements CheckpointSource {
    private static final Logger LOG = LoggerFactory.getLogger(PeerCheckpoints.class);

    /** The sender keeps a checkpoint's files so long. The next attempt goes on with a newer one. */
    private static final long ATTEMPT_MILLIS_MAX = TimeUnit.HOURS.toMillis(2);

    /** After a longer pass the log that follows the checkpoint may be gone, so the changed files are fetched too. */
    private static final long LAST_PASS_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private static final int PASSES_MAX = 4;
    private static final Duration VERIFY_STEP = Duration.ofSeconds(10);

    private final PeerChannels channels;
    private final SegmentTransfer segments;
    private final Repairs repairs;
    private final Counter fetchedBytes;
    private final Function<TabletId, OptionalLong> bytesPerSecond;

    public PeerCheckpoints(
            PeerChannels channels,
            SegmentTransfer segments,
            Repairs repairs,
            Function<TabletId, OptionalLong> bytesPerSecond,
            MeterRegistry meters) {
        this.bytesPerSecond = bytesPerSecond;
        this.segments = segments;
        this.repairs = repairs;
        this.fetchedBytes = Counter.builder("sluice.snapshot.fetched")
                .baseUnit("bytes")
                .description("snapshots that this node fetched from leaders")
                .register(meters);
        this.channels = channels;
    }

    @Override
    public LogPosition fetch(NodeId from, TabletId tablet, Path into, Path own, Path downloads) throws IOException {
        RateLimiter limiter =
                RateLimiter.create((double) bytesPerSecond.apply(tablet).orElse(Long.MAX_VALUE));
        CheckpointReceiver receiver = new CheckpointReceiver(into, downloads, bytes -> {
            fetchedBytes.increment((double) bytes);
            limiter.acquire((int) Math.max(1, bytes));
        });
        try {
            return fetch(from, tablet, receiver, own, segments.held(own));
        } catch (StoreFailure e) {
            LOG.warn("cannot use this node's own records, fetching all tablet={}", tablet, e);
            return fetch(from, tablet, receiver, own, List.of());
        }
    }

    private LogPosition fetch(
            NodeId from, TabletId tablet, CheckpointReceiver receiver, Path own, List<Keys.InLine> held)
            throws IOException {
        Set<Path> verified = new HashSet<>();
        for (int pass = 1; ; pass++) {
            long beganNanos = System.nanoTime();
            LogPosition position = download(from, tablet, receiver, held);
            Set<Path> fetched = new HashSet<>(StoreFiles.list(receiver.into()));
            fetched.removeAll(verified);
            segments.complete(receiver.into(), own, held);
            verify(tablet, receiver, fetched);
            verified.addAll(fetched);

            if (pass == PASSES_MAX || System.nanoTime() - beganNanos < LAST_PASS_NANOS_MAX) {
                return position;
            }
        }
    }

    private LogPosition download(NodeId from, TabletId tablet, CheckpointReceiver receiver, List<Keys.InLine> held)
            throws IOException {
        Context.CancellableContext call = Context.current().withCancellation();
        Context outer = call.attach();
        try {
            return receiver.receive(channels.to(from)
                    .blockingStub(ATTEMPT_MILLIS_MAX)
                    .fetchCheckpoint(FetchCheckpointRequest.newBuilder()
                            .setTablet(tablet.value())
                            .setThrottled(bytesPerSecond.apply(tablet).isPresent())
                            .addAllHeld(held.stream()
                                    .map(key -> ByteString.copyFrom(Keys.IN_LINE.encode(key)))
                                    .toList())
                            .addAllDownloaded(receiver.downloaded())
                            .build()));
        } catch (StatusRuntimeException e) {
            throw new IOException("checkpoint of " + tablet + " from " + from + ": " + e.getStatus(), e);
        } finally {
            call.detachAndCancel(outer, null); // or the sender of an abandoned copy would wait
        }
    }

    /** Records that no node has whole do not fail the fetch: the tablet would never get another replica. */
    private void verify(TabletId tablet, CheckpointReceiver receiver, Set<Path> files) throws IOException {
        try {
            CheckpointVerifier verifier = segments.verifier(receiver.into(), files::contains);
            while (!verifier.isDone()) {
                List<Keys.InLine> rows = new ArrayList<>();
                for (CheckpointVerifier.Damage damage : verifier.step(VERIFY_STEP)) {
                    rows.add(damage.row().orElseThrow(() -> new IOException(damage.file() + " is damaged")));
                }
                if (!rows.isEmpty()) {
                    try (RocksStore store =
                            RocksStore.openToRead(segments.engine(), receiver.into(), segments.tables())) {
                        repairs.repair(tablet, store, rows);
                    }
                }
            }
        } catch (IOException | StoreFailure e) {
            StoreFiles.delete(receiver.downloads());
            throw new IOException("the fetched snapshot of " + tablet + " is damaged", e);
        }
    }
}
