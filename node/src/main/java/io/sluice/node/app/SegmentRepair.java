package io.sluice.node.app;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.cluster.Members;
import io.sluice.node.cluster.PeerReplicas;
import io.sluice.node.command.Bytes;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.RocksStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the stores of this node check their segment files, and replaces damaged rows with those of other replicas. */
final class SegmentRepair {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRepair.class);
    private static final int HELD_BYTES_MAX = 4 << 20;

    private final Members members;
    private final PeerReplicas peers;
    private final Map<RocksStore, TabletId> stores = new ConcurrentHashMap<>();
    private final Counter repaired;
    private final Counter failed;

    SegmentRepair(Members members, PeerReplicas peers, MeterRegistry meters) {
        this.members = members;
        this.peers = peers;
        this.repaired = counter("repaired", meters);
        this.failed = counter("failed", meters);
    }

    void add(TabletId tablet, RocksStore store) {
        stores.put(store, tablet);
    }

    void remove(RocksStore store) {
        stores.remove(store);
    }

    void round() {
        stores.forEach((store, tablet) -> {
            List<Keys.InLine> damaged = store.scrub(System.nanoTime());
            if (!damaged.isEmpty()) {
                int done = repair(tablet, store, damaged);
                repaired.increment(done);
                failed.increment(damaged.size() - done);
                LOG.warn("repaired {} of {} damaged batches of records tablet={}", done, damaged.size(), tablet);
            }
        });
    }

    private int repair(TabletId tablet, RocksStore store, List<Keys.InLine> damaged) {
        List<NodeId> sources = new ArrayList<>(members.others());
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
            Optional<Reply> reply =
                    peers.query(node, tablet, new StreamQuery.Read(key.resource(), (int) key.line(), key.number(), 1));
            if (reply.isEmpty()) {
                sources.remove(node);
            } else if (reply.get() instanceof StreamReply.Batches read
                    && !read.batches().isEmpty()) {
                return Optional.of(read.batches().get(0).records());
            }
        }
        return Optional.empty();
    }

    private static Counter counter(String outcome, MeterRegistry meters) {
        return Counter.builder("sluice.segment.repairs")
                .tag("outcome", outcome)
                .description("damaged batches of records that were sought on other replicas")
                .register(meters);
    }
}
