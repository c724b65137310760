package io.sluice.node.raft;

import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftLimits;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.propose.Failures;
import io.sluice.node.raft.propose.LogSubmit;
import io.sluice.node.raft.propose.TabletMeters;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes one replica's rows regularly, so that old log can be purged and a restart replays little. The flush runs
 * concurrently with applying. Afterwards Ratis is told, which triggers the purge.
 */
final class SnapshotScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);
    private static final long REQUEST_MILLIS = 5_000;
    private static final long FULL_DISK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final HostedTablet hosted;
    private final RaftLimits limits;
    private final LogSubmit submit;
    private final TabletMeters meters;
    private final Executor flushing;
    private final RaftParts parts;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long flushedNanos;
    private volatile long flushedBytes;
    private volatile long flushedIndex;

    SnapshotScheduler(
            HostedTablet hosted,
            RaftConfig config,
            RaftParts parts,
            LogSubmit submit,
            Executor flushing,
            long nowNanos) {
        this.hosted = hosted;
        this.limits = config.limits();
        this.parts = parts;
        this.submit = submit;
        this.meters = hosted.meters();
        this.flushing = flushing;
        this.flushedNanos = nowNanos;
    }

    /** Starts a flush if one is due. Called about once a second. */
    void check(long nowNanos) {
        TabletStateMachine machine = hosted.stateMachine();
        long since = machine.applied().index()
                - Math.max(flushedIndex, machine.durable().index());
        boolean due = since >= limits.snapshotEntries()
                || machine.appliedBytes() - flushedBytes >= limits.snapshotLogBytes()
                || (since > 0
                        && hosted.retention().wantsFlushAfter(machine.durable().index()))
                || ((since > 0 || hosted.retention().keepsMore()) && nowNanos - flushedNanos >= intervalNanos());
        if (due && running.compareAndSet(false, true)) {
            flushing.execute(() -> flush(machine));
        }
    }

    /** On a nearly full disk, flushes are more frequent in order to purge log and reclaim deleted rows sooner. */
    private long intervalNanos() {
        long usual = limits.snapshotInterval().toNanos();
        return hosted.diskLow() ? Math.min(usual, FULL_DISK_NANOS) : usual;
    }

    private void flush(TabletStateMachine machine) {
        try {
            long start = System.nanoTime();
            long bytes = machine.appliedBytes();
            long index = machine.applied().index();
            if (machine.flushAhead()) {
                flushedBytes = bytes;
                flushedIndex = index;
                tellRatis();
            }
            flushedNanos = System.nanoTime();
            meters.flushed(flushedNanos - start);
        } catch (IOException | RuntimeException e) {
            parts.fatal().accept(new IllegalStateException("tablet " + hosted.tablet() + ": cannot flush", e));
        } finally {
            running.set(false);
        }
    }

    private void tellRatis() {
        RaftServer.Division division = hosted.stateMachine().division();
        if (division == null) {
            return;
        }
        SnapshotManagementRequest request = SnapshotManagementRequest.newCreate(
                submit.clientId(), division.getId(), hosted.group(), submit.nextCallId(), REQUEST_MILLIS, 1);
        CompletableFuture<RaftClientReply> unused = division.getRaftServer()
                .snapshotManagementAsync(request)
                .whenComplete((reply, thrown) -> {
                    Throwable cause = Failures.cause(reply, thrown);
                    if (cause != null) {
                        LOG.info(
                                "cannot purge old log entries yet tablet={} reason={}",
                                hosted.tablet(),
                                Failures.text(cause));
                    }
                });
    }
}
