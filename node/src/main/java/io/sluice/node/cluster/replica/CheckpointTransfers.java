package io.sluice.node.cluster.replica;

import io.grpc.stub.ServerCallStreamObserver;
import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.FetchCheckpointResponse;
import java.io.IOException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends checkpoints to peers on its own threads, with limited concurrency. */
public final class CheckpointTransfers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointTransfers.class);

    /** Concurrent transfers; further ones are queued, because each loads disk and network. */
    static final int AT_ONCE = 2;

    /** Enough for every other node to request every tablet at once. Further requests fail, and the peers retry. */
    static final int WAITING_MAX = 2 * Limits.TABLETS_MAX;

    private static final long IDLE_SECONDS = 10;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            AT_ONCE, AT_ONCE, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(WAITING_MAX), task -> {
                Thread thread = new Thread(task, "checkpoint-sender");
                thread.setDaemon(true);
                return thread;
            });

    /** Must be called before the gRPC handler returns; does not block. */
    public void ship(
            TabletId tablet,
            ServerCallStreamObserver<FetchCheckpointResponse> responses,
            Checkpoints checkpoints,
            CheckpointSender.Request request) {
        CheckpointSender sender = new CheckpointSender(responses, request);
        try {
            threads.execute(() -> shipNow(tablet, sender, checkpoints));
        } catch (RejectedExecutionException e) {
            sender.fail(WAITING_MAX + " snapshots are already waiting to be sent, or this node is stopping");
        }
    }

    private static void shipNow(TabletId tablet, CheckpointSender sender, Checkpoints checkpoints) {
        try {
            checkpoints.withCheckpoint(tablet, sender::send);
            LOG.info("sent a snapshot of {}", tablet);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot send a snapshot of {}: {}", tablet, e.toString());
            sender.fail(e.toString());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
