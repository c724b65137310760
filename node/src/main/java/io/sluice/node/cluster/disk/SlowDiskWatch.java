package io.sluice.node.cluster.disk;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.raft.api.ContextThreads;
import io.sluice.peer.v1.StatusResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;

/** Times a sync at each check, and tells whether the disk is slow or hangs. Nothing here waits for the disk. */
public final class SlowDiskWatch implements AutoCloseable {
    private final ExecutorService syncing = Executors.newSingleThreadExecutor(new ContextThreads("disk-probe"));
    private final ProbeFile probe;
    private final SyncTimer timer;
    private final SlowDiskRule rule;

    private volatile Optional<String> reason = Optional.empty();
    private volatile boolean hangs;

    /**
     * @param logDirectory where the logs of the replicas are; it must exist by the first check
     * @param pause for how long after the last slow sync the disk still counts as slow
     */
    public SlowDiskWatch(Path logDirectory, Duration pause, LongSupplier nanoClock) {
        this.probe = new ProbeFile(logDirectory.resolve("sync-probe"));
        this.timer = new SyncTimer(probe::sync, syncing, nanoClock);
        this.rule = new SlowDiskRule(pause);
    }

    /** Registers the gauges. */
    public void measure(MeterRegistry meters) {
        Gauge.builder("sluice.disk.slow", this, watch -> watch.reason.isPresent() ? 1 : 0)
                .description("1 while this node is given no leadership, because its disk is or lately was slow")
                .register(meters);
        Gauge.builder("sluice.disk.sync", timer, each -> each.micros() / 1e6)
                .baseUnit("seconds")
                .description("time of the latest sync of one block, which nodes compare; 0 on a node without others")
                .register(meters);
    }

    /**
     * For one thread, once a second.
     *
     * @param others the statuses of the other nodes that answer
     */
    public void check(Collection<StatusResponse> others) {
        hangs = rule.check(timer.micros(), timer.beginNext(), others);
        reason = rule.reason();
    }

    /** Takes the place of a check on a node that has no others to compare with. */
    public void forget() {
        hangs = false;
        reason = Optional.empty();
    }

    /** Why the disk counts as slow; empty if it does not. */
    public Optional<String> reason() {
        return reason;
    }

    public boolean hangs() {
        return hangs;
    }

    /** Completes this node's status. */
    public void addTo(StatusResponse.Builder status) {
        status.setSyncMicros(timer.micros());
        reason.ifPresent(status::setSlowDisk);
    }

    @Override
    public void close() {
        if (!syncing.isShutdown()) {
            syncing.execute(probe::close);
            syncing.shutdown();
        }
    }
}
