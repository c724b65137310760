package io.sluice.node.worker.pipe;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.sluice.node.api.stream.GroupMeters;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.model.stream.Pipe;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The meters and the last error of one pipe on this node. Thread-safe. */
public final class PipeHealth implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PipeHealth.class);

    /** A pipe that has not failed for this long has nothing to deliver. Longer than any pause between attempts. */
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(6);

    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final MeterRegistry registry;
    private final Counter failures;
    private final LongSupplier clockNanos;
    private final Tags tags;
    private final Map<Outcome.Result, Counter> items = new EnumMap<>(Outcome.Result.class);
    private final Counter expired;
    private final Gauge stuck;
    private OptionalLong stuckSinceNanos = OptionalLong.empty();
    private long failedNanos;
    private long callNanos;
    private boolean paused;

    /** Whether this node has found the pipe refused, and whether the stored error says so. */
    private boolean refused;

    private boolean storedRefusal;

    private OptionalLong haltedSinceNanos = OptionalLong.empty();
    private Optional<String> unreported = Optional.empty();
    private long reportDueNanos;
    private String reported = "";

    /** Whether the stored error may be that of a former owner of one of this node's shards. */
    private boolean mayHaveInherited;

    private Optional<Blocked> blocked = Optional.empty();

    /** A shard that makes no progress, while others may. */
    public record Blocked(long sinceNanos, String error) {}

    /** @param failures counts those of all pipes */
    public PipeHealth(Pipe pipe, MeterRegistry registry, Counter failures, LongSupplier clockNanos) {
        this.registry = registry;
        this.failures = failures;
        this.clockNanos = clockNanos;
        this.reportDueNanos = clockNanos.getAsLong();
        this.tags = GroupMeters.tagsOf(pipe);
        for (Outcome.Result result : Outcome.Result.values()) {
            items.put(
                    result,
                    Counter.builder("sluice.pipe.items")
                            .description("messages and records that a pipe has tried to deliver")
                            .tags(tags.and("result", result.name().toLowerCase(Locale.ROOT)))
                            .register(registry));
        }
        this.expired = GroupMeters.expiredRecords(pipe, registry);
        this.stuck = Gauge.builder("sluice.pipe.stuck.seconds", this, PipeHealth::stuckSeconds)
                .description("for how long all deliveries of a pipe, or of one of its shards, have failed")
                .tags(tags)
                .register(registry);
    }

    /** How long a call may take before its failure is known. */
    public synchronized void setCallTimeout(Duration timeout) {
        callNanos = timeout.toNanos();
    }

    /** A paused pipe is not stuck, unless the cluster has paused it: nobody would notice that. */
    public synchronized void follow(Pipe pipe) {
        paused = pipe.paused();
        storedRefusal = WorkPermissions.isRefusal(pipe.lastError());
        haltedSinceNanos =
                pipe.isHalted() ? OptionalLong.of(haltedSinceNanos.orElseGet(clockNanos)) : OptionalLong.empty();
    }

    synchronized void record(Outcome outcome) {
        items.forEach((result, counter) -> counter.increment(outcome.count(result)));
        if (outcome.count(Outcome.Result.DELIVERED) > 0) {
            stuckSinceNanos = OptionalLong.empty();
            unreported = Optional.of(blocked.map(Blocked::error).orElse(outcome.error()));
        } else if (!outcome.error().isEmpty()) {
            failed(outcome.error());
        }
    }

    public synchronized void failed(String error) {
        failures.increment();
        noteStuck(error);
    }

    /** To be repeated while a policy stops the pipe. It counts as one failure. */
    public synchronized void refused(String refusal) {
        if (!refused) {
            failures.increment();
        }
        refused = true;
        noteStuck(refusal);
    }

    /** Ends a refusal, also one that another node has stored, even if there is nothing to deliver. */
    public synchronized void permitted() {
        if (refused) {
            recovered();
        }
        if (storedRefusal) {
            unreported = unreported.or(() -> Optional.of(""));
            mayHaveInherited = true;
        }
        refused = false;
    }

    private void noteStuck(String error) {
        long nowNanos = clockNanos.getAsLong();
        if (isQuiet(nowNanos)) {
            LOG.warn("a pipe cannot deliver, will retry {} reason={}", names(), error);
        }
        if (stuckSinceNanos.isEmpty() || isQuiet(nowNanos)) {
            stuckSinceNanos = OptionalLong.of(nowNanos);
        }
        failedNanos = nowNanos;
        unreported = Optional.of(error);
    }

    /** A source that had failed answers again, perhaps with nothing to deliver. */
    public synchronized void recovered() {
        stuckSinceNanos = OptionalLong.empty();
        unreported = Optional.of("");
    }

    public synchronized void setBlocked(Optional<Blocked> longest) {
        if (blocked.isPresent() && longest.isEmpty() && stuckSinceNanos.isEmpty()) {
            unreported = Optional.of("");
        }
        blocked = longest;
    }

    synchronized void gotShard() {
        mayHaveInherited = true;
    }

    public void expired(long records) {
        expired.increment((double) records);
    }

    /**
     * The error to store in the catalog now, which has {@code stored}. An empty text clears that. A node does not clear
     * another's error, and repeats its own while a shard is blocked, so an error stays as long as any shard is.
     */
    public synchronized Optional<String> report(String stored) {
        long nowNanos = clockNanos.getAsLong();
        if (nowNanos - reportDueNanos < 0) {
            return Optional.empty();
        }
        if (stuckSinceNanos.isPresent() && isQuiet(nowNanos) && blocked.isEmpty() && !paused) {
            // What had failed is gone, for example as a dead letter.
            stuckSinceNanos = OptionalLong.empty();
            unreported = Optional.of("");
        }
        Optional<String> report = unreported
                .or(() -> blocked.map(Blocked::error).filter(any -> stored.isEmpty()))
                .filter(error -> !error.equals(stored))
                .filter(error -> !error.isEmpty() || mayHaveInherited || stored.equals(reported));
        mayHaveInherited &= unreported.isEmpty();
        // An error that is stored already is this node's too.
        reported = unreported.filter(stored::equals).or(() -> report).orElse(reported);
        unreported = Optional.empty();
        if (report.isPresent()) {
            reportDueNanos = nowNanos + REPORT_NANOS;
        }
        return report;
    }

    private synchronized double stuckSeconds() {
        long nowNanos = clockNanos.getAsLong();
        if (paused) {
            return (nowNanos - haltedSinceNanos.orElse(nowNanos)) / 1e9;
        }
        long failingNanos = isQuiet(nowNanos) ? 0 : failedNanos - stuckSinceNanos.orElse(failedNanos);
        return Math.max(
                        failingNanos,
                        nowNanos - blocked.map(Blocked::sinceNanos).orElse(nowNanos))
                / 1e9;
    }

    private boolean isQuiet(long nowNanos) {
        return failedNanos == 0 || nowNanos - failedNanos > QUIET_NANOS + callNanos;
    }

    private String names() {
        return tags.stream().map(tag -> tag.getKey() + "=" + tag.getValue()).collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        items.values().forEach(registry::remove);
        registry.remove(expired);
        registry.remove(stuck);
    }
}
