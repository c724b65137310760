package io.sluice.node.cluster.disk;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.raft.HostedTablet;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.api.ContextThreads;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Times a sync once a second, and reports in this node's status if the disk is slow. The catalog's leader then
 * transfers the node's leaderships. If the disk hangs, the node does not wait for that, but steps down. The checks have
 * a thread of their own, because any other periodic work may be waiting for the disk.
 */
public final class SlowDiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SlowDiskWatch.class);
    private static final long CHECK_MILLIS = 1_000;

    private final ScheduledExecutorService checking =
            Executors.newSingleThreadScheduledExecutor(new ContextThreads("disk-check"));
    private final ExecutorService syncing = Executors.newSingleThreadExecutor(new ContextThreads("disk-probe"));
    private final ProbeFile probe;
    private final SyncTimer timer;
    private final SlowDiskRule rule;

    private volatile Optional<String> reason = Optional.empty();
    private volatile boolean hasOlderPeer;

    /**
     * @param logDirectory where the logs of the replicas are; it must exist by the start
     * @param pause for how long after the last slow sync the node is given no leadership
     */
    public SlowDiskWatch(Path logDirectory, Duration pause, LongSupplier nanoClock) {
        this.probe = new ProbeFile(logDirectory.resolve("sync-probe"));
        this.timer = new SyncTimer(probe::sync, syncing, nanoClock);
        this.rule = new SlowDiskRule(pause);
    }

    /** Registers the gauges and begins the checks. A node without others makes none. */
    public void start(Members members, Reachability reachability, RaftHost host, MeterRegistry meters) {
        Gauge.builder("sluice.disk.slow", this, watch -> watch.reason.isPresent() ? 1 : 0)
                .description("1 while this node is given no leadership, because its disk is or lately was slow")
                .register(meters);
        Gauge.builder("sluice.disk.sync", timer, each -> each.micros() / 1e6)
                .baseUnit("seconds")
                .description("time of the latest sync of one block, which nodes compare; 0 on a node without others")
                .register(meters);
        Runnable check = () -> {
            if (members.others().isEmpty()) {
                reason = Optional.empty();
            } else {
                check(timer.micros(), timer.beginNext(), reachability.statuses().values(), host);
            }
        };
        var unused = checking.scheduleWithFixedDelay(check, 0, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Completes this node's status. */
    public void addTo(StatusResponse.Builder status) {
        status.setSyncMicros(timer.micros());
        reason.ifPresent(slow -> {
            status.setSlowDisk(slow);
            // An earlier release knows no slow disks, but takes the leaderships from a node that warms up.
            status.setWarmingUp(status.getWarmingUp() || hasOlderPeer);
        });
    }

    /** For {@code /readyz}; empty if the disk is not slow. */
    public Optional<String> notice() {
        return reason.map(slow -> "this node gives up its leaderships, because its disk is slow: " + slow);
    }

    @Override
    public void close() {
        checking.shutdownNow();
        if (!syncing.isShutdown()) {
            syncing.execute(probe::close);
            syncing.shutdown();
        }
    }

    void check(long syncMicros, int overdueChecks, Collection<StatusResponse> others, RaftHost host) {
        boolean hangs = rule.check(syncMicros, overdueChecks, others);
        hasOlderPeer = others.stream().anyMatch(status -> status.getSyncMicros() == 0);
        Optional<String> before = reason;
        reason = rule.reason();
        if (before.isEmpty()) {
            reason.ifPresent(slow -> LOG.warn("the disk is slow, giving up the leaderships: {}", slow));
        } else if (reason.isEmpty()) {
            LOG.info("the disk is no longer slow, the node may lead again");
        }
        if (hangs) {
            host.held().forEach(tablet -> host.hosted(tablet).ifPresent(SlowDiskWatch::stepDown));
        }
    }

    private static void stepDown(HostedTablet replica) {
        try {
            replica.stepDownIfDispensable("the disk takes no writes");
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot give up a leadership, will retry: {}", e.toString());
        }
    }
}
