package io.sluice.node.app;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.app.tasks.PeriodicTasks;
import io.sluice.node.cluster.peer.PeerReplicas;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.cluster.replica.DamagedReplicas;
import io.sluice.node.cluster.replica.Repairs;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.ReplicaCopies;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.file.StoreFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the stores of this node check their files. Damaged rows of segment files are replaced with those of other
 * replicas. RocksDB's files differ between replicas, so a store with a damaged one is rebuilt from another node's.
 */
final class StoreRepair implements Repairs {
    private static final Logger LOG = LoggerFactory.getLogger(StoreRepair.class);
    private static final long ROUND_MILLIS = 500;
    private static final int HELD_BYTES_MAX = 4 << 20;

    private static final long REBUILD_PAUSE_SECONDS = 10;

    private final Function<TabletId, List<NodeId>> otherHolders;
    private final PeerReplicas peers;
    private final Map<RocksStore, TabletId> stores = new ConcurrentHashMap<>();
    private final Counter repaired;
    private final Counter failed;
    private final MeterRegistry meters;
    private final Set<TabletId> rebuilding = ConcurrentHashMap.newKeySet();
    private int rebuilds;

    StoreRepair(Function<TabletId, List<NodeId>> otherHolders, PeerReplicas peers, MeterRegistry meters) {
        this.otherHolders = otherHolders;
        this.peers = peers;
        this.meters = meters;
        this.repaired = counter("repaired", meters);
        this.failed = counter("failed", meters);
        Stream.of("repaired", "failed").forEach(this::rebuildCounter);
    }

    void add(TabletId tablet, RocksStore store) {
        stores.put(store, tablet);
    }

    void remove(RocksStore store) {
        stores.remove(store);
    }

    /** Starts the scrubs and repairs. A copy may take hours. */
    void start(RaftHost host, Reachability reachability, PeriodicTasks tasks) {
        tasks.every(ROUND_MILLIS, "scrub", () -> round(host.copies()));
        tasks.every(
                ROUND_MILLIS,
                "damaged-replicas",
                new DamagedReplicas(
                        host,
                        peers.channels(),
                        reachability,
                        done -> rebuildCounter(done ? "repaired" : "failed").increment())::round);
        Gauge.builder(
                        "sluice.replicas.damaged",
                        () -> host.lifecycle().damaged().size())
                .description("replicas that are closed until they are copied from another node")
                .register(meters);
    }

    private void round(ReplicaCopies copies) {
        stores.forEach((store, tablet) -> {
            if (!rebuilding.contains(tablet)) {
                store.scrubRocksFiles(System.nanoTime())
                        .ifPresentOrElse(file -> rebuild(tablet, file, copies), () -> scrubSegments(tablet, store));
            }
        });
    }

    private void scrubSegments(TabletId tablet, RocksStore store) {
        try {
            repair(tablet, store, store.scrub(System.nanoTime()));
        } catch (StoreFailure e) {
            // The store was closed, or a file of RocksDB is damaged, which its own scrub will find.
            LOG.debug("cannot check the segment files tablet={}", tablet, e);
        }
    }

    @Override
    public void suspect(TabletId tablet, Path file) {
        stores.forEach((store, its) -> {
            if (its.equals(tablet)) {
                store.suspect(file.getFileName().toString());
            }
        });
    }

    @Override
    public void repair(TabletId tablet, RocksStore store, List<Keys.InLine> damaged) {
        if (!damaged.isEmpty()) {
            int done = replaceRows(tablet, store, damaged);
            repaired.increment(done);
            failed.increment(damaged.size() - done);
            LOG.warn("repaired {} of {} damaged batches of records tablet={}", done, damaged.size(), tablet);
        }
    }

    @Override
    public boolean isDamagedEverywhere(TabletId tablet, Keys.InLine batch) {
        Optional<Reply> damaged = Optional.of(new Reply.Rejected(RejectionCode.RECORDS_DAMAGED));
        return otherHolders.apply(tablet).stream()
                .allMatch(node -> read(node, tablet, batch).equals(damaged));
    }

    private void rebuild(TabletId tablet, Path file, ReplicaCopies copies) {
        LOG.error("a file of RocksDB is damaged, rebuilding the replica from another node file={}", file);
        rebuilding.add(tablet);
        List<NodeId> sources = otherHolders.apply(tablet);
        CompletableFuture<Void> rebuilt = sources.isEmpty()
                ? CompletableFuture.failedFuture(new IOException("there is no other node; restore a backup"))
                : copies.rebuild(tablet, sources.get(Math.floorMod(rebuilds++, sources.size())));
        var unused = rebuilt.whenComplete((done, thrown) -> rebuildEnded(tablet, thrown));
    }

    private void rebuildEnded(TabletId tablet, @Nullable Throwable thrown) {
        rebuildCounter(thrown == null ? "repaired" : "failed").increment();
        if (thrown == null) {
            rebuilding.remove(tablet);
        } else {
            LOG.warn("cannot rebuild the replica, will retry tablet={}: {}", tablet, thrown.toString());
            CompletableFuture.delayedExecutor(REBUILD_PAUSE_SECONDS, TimeUnit.SECONDS)
                    .execute(() -> rebuilding.remove(tablet));
        }
    }

    private Counter rebuildCounter(String outcome) {
        return Counter.builder("sluice.replica.rebuilds")
                .tag("outcome", outcome)
                .description("replicas that were copied from another node because a file was damaged")
                .register(meters);
    }

    private int replaceRows(TabletId tablet, RocksStore store, List<Keys.InLine> damaged) {
        List<NodeId> sources = new ArrayList<>(otherHolders.apply(tablet));
        Map<Keys.InLine, Bytes> copies = new TreeMap<>();
        int done = 0;
        long bytes = 0;
        for (Keys.InLine key : damaged) {
            Optional<Bytes> copy = fetch(tablet, key, sources);
            copy.ifPresent(records -> copies.put(key, records));
            bytes += copy.map(Bytes::size).orElse(0);
            if (bytes >= HELD_BYTES_MAX) {
                done += store.repair(copies);
                copies.clear();
                bytes = 0;
            }
        }
        return done + store.repair(copies);
    }

    /** Removes the sources that do not answer. */
    private Optional<Bytes> fetch(TabletId tablet, Keys.InLine key, List<NodeId> sources) {
        for (NodeId node : List.copyOf(sources)) {
            Optional<Reply> reply = read(node, tablet, key);
            if (reply.isEmpty()) {
                sources.remove(node);
            } else if (reply.get() instanceof StreamReply.Batches read
                    && !read.batches().isEmpty()) {
                return Optional.of(read.batches().get(0).records());
            }
        }
        return Optional.empty();
    }

    private Optional<Reply> read(NodeId node, TabletId tablet, Keys.InLine key) {
        return peers.query(node, tablet, new StreamQuery.Read(key.resource(), (int) key.line(), key.number(), 1));
    }

    private static Counter counter(String outcome, MeterRegistry meters) {
        return Counter.builder("sluice.segment.repairs")
                .tag("outcome", outcome)
                .description("damaged batches of records that were sought on other replicas")
                .register(meters);
    }
}
