package io.sluice.node.leader.stream.tier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.StreamSetting;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.node.model.stream.TierShard;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import io.sluice.objects.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Runs tiering for the tablets that this node leads. Measuring, uploading, trimming and deleting each run on
 * a thread of their own, so none waits for another. One object is uploaded at a time, which bounds the memory.
 */
public final class TierDuty {
    public static final long ROUND_MILLIS = 1_000;

    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Shards that are trimmed after one confirmation by the other nodes. */
    private static final int TRIMS_MAX = 1_000;

    private static final long NOT_TIERED = Long.MAX_VALUE;

    /** With very many shards, looking for work takes at most one part in so many of a processor. */
    private static final int SURVEY_PAUSE_FACTOR = 20;

    private final Tablets tablets;
    private final Tier shared;
    private final TierReport report;
    private final BadUploads badUploads = new BadUploads(System::nanoTime);
    private volatile boolean trimIsDue;
    private volatile long waitingBytes;
    private volatile long overdueMillis;
    private volatile long tieredBytes;
    private volatile boolean uploadIsDue;

    private long surveyNanos = System.nanoTime();
    private long checkNanos = System.nanoTime();

    /** Garbage up to here is held by backups. Only the next pass looks at it again, from {@code passNanos} on. */
    private final Map<TabletId, TierGarbage> passedGarbage = new HashMap<>();

    private long passNanos = System.nanoTime();

    public TierDuty(Tablets tablets, Tier shared, TierReport report) {
        this.tablets = tablets;
        this.shared = shared;
        this.report = report;
    }

    /** The tasks by name. Each blocks, and is to be run every {@link #ROUND_MILLIS}. */
    public Map<String, Runnable> tasks() {
        return Map.of(
                "tier-survey",
                this::survey,
                "tier-markers",
                new TierTask("markers", report, this::checkMarkers),
                "tier-leases",
                new TierTask("leases", report, this::renewLeases),
                "tier-upload",
                new TierTask("upload", report, this::upload),
                "tier-trim",
                new TierTask("trim", report, this::trim),
                "tier-delete",
                new TierTask("delete", report, this::delete));
    }

    public void measure(MeterRegistry meters) {
        Gauge.builder("sluice.tier.problems", () -> report.problems().size())
                .description("problems with the tier on this node; sluice tier status names them")
                .register(meters);
        Gauge.builder("sluice.tier.waiting", () -> waitingBytes)
                .baseUnit("bytes")
                .description("records of tiered streams that are not uploaded, on the tablets that this node leads")
                .register(meters);
        Gauge.builder("sluice.tier.overdue", () -> overdueMillis / 1000.0)
                .baseUnit("seconds")
                .description("for how long the upload of the oldest waiting record is overdue")
                .register(meters);
        Gauge.builder("sluice.tier.stored", () -> tieredBytes)
                .baseUnit("bytes")
                .description("unexpired records in the tier, of the tablets that this node leads")
                .register(meters);
    }

    /** Expires objects, and finds out whether an upload or a trim is due. */
    private void survey() {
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
                tier.expire(shard);
                if (tier.isTrimDue(shard, localMillis.applyAsLong(shard))) {
                    trimIsDue = true;
                }
            });
        }
        tieredBytes = tiered.getSum();
    }

    private void checkMarkers() throws IOException {
        if (System.nanoTime() - checkNanos >= 0
                || shared.identity().hasNews()
                || !report.problems().isEmpty()) {
            shared.identity().requireShared();
            checkNanos = System.nanoTime() + CHECK_NANOS;
        }
    }

    private void renewLeases() throws IOException {
        report.setNotices(tablets.leads(TabletId.CATALOG) ? shared.ownership().renew(shared.identity()) : List.of());
    }

    private void upload() throws IOException {
        for (boolean more = true; more && uploadIsDue; ) {
            more = false;
            for (TabletTier tier : led()) {
                more |= uploadDue(tier);
            }
        }
    }

    private void trim() throws IOException {
        badUploads.requireNoPause();
        if (!trimIsDue) {
            return;
        }
        trimIsDue = false;
        shared.identity().requireShared();
        ToLongFunction<TierShard> localMillis = localRetentions();
        List<Runnable> steps = new ArrayList<>();
        Optional<String> badObject = Optional.empty();
        IOException failure = null;
        for (TabletTier tier : led()) {
            for (TierShard shard : tier.shards(true)
                    .filter(one -> tier.isTrimDue(one, localMillis.applyAsLong(one)))
                    .limit(Limits.SHARDS_KEPT_MAX)
                    .toList()) {
                try {
                    TabletTier.Trim trim = tier.prepareTrim(shard, localMillis.applyAsLong(shard));
                    steps.add(trim.step());
                    badObject = badObject.or(trim::badObject);
                } catch (ObjectStore.Unavailable e) {
                    throw e;
                } catch (IOException ofThisShard) {
                    failure = ofThisShard;
                }
                if (steps.size() == TRIMS_MAX) {
                    confirmAndRun(steps);
                }
            }
        }
        if (badObject.isPresent()) {
            badUploads.roundFound(badObject.get());
        } else if (!steps.isEmpty()) {
            badUploads.roundWasClean();
        }
        confirmAndRun(steps);
        badUploads.requireNoPause();
        if (failure != null) {
            throw failure;
        }
    }

    private void confirmAndRun(List<Runnable> trims) throws IOException {
        shared.identity().awaitConfirmation();
        trims.forEach(Runnable::run);
        trims.clear();
    }

    private void delete() throws IOException {
        if (System.nanoTime() - passNanos >= 0) {
            passedGarbage.clear();
            passNanos = System.nanoTime()
                    + TimeUnit.MILLISECONDS.toNanos(shared.policy().graceMillis());
        }
        for (boolean more = true; more; ) {
            more = false;
            for (TabletId tablet : ledTablets()) {
                Optional<TierGarbage> last =
                        tierOf(tablet).deleteGarbage(passedGarbage.getOrDefault(tablet, TierGarbage.START));
                last.ifPresent(garbage -> passedGarbage.put(tablet, garbage));
                more |= last.isPresent();
            }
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
            shared.identity().requireShared();
        }
        boolean more = false;
        for (TierShard shard : due) {
            more |= tier.upload(shard);
        }
        return more;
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
        return ledTablets().stream().map(this::tierOf).toList();
    }

    private TabletTier tierOf(TabletId tablet) {
        return new TabletTier(new LedLog(tablets, tablet), shared);
    }

    private List<TabletId> ledTablets() {
        return tablets.held().stream()
                .filter(tablet -> !tablet.equals(TabletId.CATALOG) && tablets.leads(tablet))
                .toList();
    }

    private record LedLog(Tablets tablets, TabletId tablet) implements TabletTier.Log {
        @Override
        public Reply query(Query query) {
            return tablets.query(tablet, query).join();
        }

        @Override
        public Reply readReplica(StreamQuery.Read read) {
            // Wrapped like the failure of a query, which the periodic task logs as routine.
            return tablets.queryStale(tablet, read)
                    .orElseThrow(() -> new CompletionException(
                            ProposeFailure.notLeader("the replica is closed", Optional.empty())));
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
