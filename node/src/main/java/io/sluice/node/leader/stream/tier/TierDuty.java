package io.sluice.node.leader.stream.tier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.StreamSetting;
import io.sluice.node.model.stream.TierShard;
import io.sluice.node.raft.api.Tablets;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tiering for the tablets that this node leads. Trimming and measuring have a thread of their own, so they go on
 * while the store hangs. One object is uploaded at a time, which bounds the memory.
 */
public final class TierDuty {
    public static final long ROUND_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(TierDuty.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long NOT_TIERED = Long.MAX_VALUE;

    /** With very many shards, looking for work takes at most one part in so many of a processor. */
    private static final int SURVEY_PAUSE_FACTOR = 20;

    private final NodeId self;
    private final Supplier<Set<NodeId>> running;
    private final Tablets tablets;
    private final MeteredStore store;
    private final TabletTier.Policy policy;
    private volatile long waitingBytes;
    private volatile long overdueMillis;
    private volatile long tieredBytes;
    private volatile boolean uploadIsDue;

    private long surveyNanos = System.nanoTime();
    private long retryNanos = System.nanoTime();
    private boolean marked;

    public TierDuty(
            NodeId self, Supplier<Set<NodeId>> running, Tablets tablets, MeteredStore store, TabletTier.Policy policy) {
        this.self = self;
        this.running = running;
        this.tablets = tablets;
        this.store = store;
        this.policy = policy;
    }

    public void measure(MeterRegistry meters) {
        Gauge.builder("sluice.tier.waiting", () -> waitingBytes)
                .baseUnit("bytes")
                .description("records of tiered streams that are not uploaded, on the tablets that this node leads")
                .register(meters);
        Gauge.builder("sluice.tier.overdue", () -> overdueMillis / 1000.0)
                .baseUnit("seconds")
                .description("for how long the oldest of them should have been uploaded")
                .register(meters);
        Gauge.builder("sluice.tier.stored", () -> tieredBytes)
                .baseUnit("bytes")
                .description("unexpired records in the tier, of the tablets that this node leads")
                .register(meters);
    }

    /** Trims, and finds out whether an upload is due. Blocks. */
    public void survey() {
        long beganNanos = System.nanoTime();
        if (beganNanos - surveyNanos < 0) {
            return;
        }
        LongSummaryStatistics waiting = new LongSummaryStatistics();
        LongSummaryStatistics overdue = new LongSummaryStatistics();
        LongSummaryStatistics tiered = new LongSummaryStatistics();
        ToLongFunction<TierShard> localMillis = localRetentions();
        for (TabletTier tier : led()) {
            tier.shards(false)
                    .filter(shard -> localMillis.applyAsLong(shard) != NOT_TIERED)
                    .forEach(shard -> {
                        waiting.accept(shard.waitingBytes());
                        overdue.accept(tier.overdueMillis(shard, localMillis.applyAsLong(shard)));
                    });
        }
        waitingBytes = waiting.getSum();
        overdueMillis = Math.max(0, overdue.getMax());
        uploadIsDue = overdue.getMax() >= 0 || waiting.getMax() >= TierObject.BYTES;
        surveyNanos = beganNanos + SURVEY_PAUSE_FACTOR * (System.nanoTime() - beganNanos);
        for (TabletTier tier : led()) {
            tier.shards(true).forEach(shard -> {
                tiered.accept(shard.tieredBytes());
                tier.trim(shard, localMillis.applyAsLong(shard));
            });
        }
        tieredBytes = tiered.getSum();
    }

    /** Uploads and deletes until nothing is due. Blocks. */
    public void transfer() {
        if (System.nanoTime() - retryNanos < 0) {
            return;
        }
        try {
            if (!marked) {
                store.put(markers() + "/" + self, new byte[1]);
                marked = true;
            }
            boolean more;
            do {
                more = false;
                for (TabletTier tier : led()) {
                    more |= tier.deleteGarbage();
                    more |= uploadIsDue && uploadDue(tier);
                }
            } while (more);

        } catch (IOException e) {
            LOG.warn("cannot use the tier, will retry: {}", e.toString());
            marked = false;
            retryNanos = System.nanoTime() + RETRY_NANOS;
        }
    }

    /** One object for each shard in turn. Returns whether a shard may have more. */
    private boolean uploadDue(TabletTier tier) throws IOException {
        ToLongFunction<TierShard> localMillis = localRetentions();
        List<TierShard> due = tier.shards(false)
                .filter(shard -> localMillis.applyAsLong(shard) != NOT_TIERED)
                .filter(shard -> shard.waitingBytes() >= TierObject.BYTES
                        || tier.overdueMillis(shard, localMillis.applyAsLong(shard)) >= 0)
                .limit(Limits.SHARDS_KEPT_MAX)
                .toList();
        if (!due.isEmpty()) {
            requireSharedStore();
        }
        boolean more = false;
        for (TierShard shard : due) {
            more |= tier.upload(shard);
        }
        return more;
    }

    /** A directory that is not shared, or not mounted, would take the only copy of the records. */
    private void requireSharedStore() throws IOException {
        List<String> seen = store.list(markers());
        for (NodeId node : running.get()) {
            if (!seen.contains(node.value())) {
                throw new IOException(
                        node + " has left no marker in " + markers() + "; is its tier.location the same?");
            }
        }
    }

    private String markers() {
        return policy.clusterId() + "/nodes";
    }

    /** Reads each stream's setting once. */
    private ToLongFunction<TierShard> localRetentions() {
        Map<ResourceId, Long> known = new HashMap<>();
        return shard -> known.computeIfAbsent(
                shard.stream(),
                stream -> tablets.queryStale(
                                TabletId.CATALOG, new StreamQuery.Describe(stream, false), StreamReply.Described.class)
                        .map(found ->
                                TimeUnit.SECONDS.toMillis(found.definition().number(StreamSetting.LOCAL_RETENTION)))
                        .filter(millis -> millis > 0)
                        .orElse(NOT_TIERED));
    }

    private List<TabletTier> led() {
        return tablets.held().stream()
                .filter(tablet -> !tablet.equals(TabletId.CATALOG)
                        && tablets.leads(tablet)
                        && tablets.format(tablet) >= Format.EIGHTH)
                .map(tablet -> new TabletTier(new LedLog(tablets, tablet), store, policy))
                .toList();
    }

    private record LedLog(Tablets tablets, TabletId tablet) implements TabletTier.Log {
        @Override
        public Reply query(Query query) {
            return tablets.query(tablet, query).join();
        }

        @Override
        public Reply execute(Command command) {
            return tablets.propose(tablet, RequestId.NONE, command, EntryCodec.encodeItem(RequestId.NONE, command))
                    .join();
        }

        @Override
        public long millis() {
            return tablets.logMillis(tablet);
        }
    }
}
