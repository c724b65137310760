package io.sluice.node.api.encryption;

import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.RateLimiter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.model.ResourceId;
import io.sluice.peer.v1.ReadFailure;
import io.sluice.peer.v1.StatusResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest failures to read stored messages and records, for descriptions and the console. Nodes exchange them in
 * their statuses. They are not stored, because the next reader fails again. Thread-safe.
 */
public final class ReadFailures {
    private static final Logger LOG = LoggerFactory.getLogger(ReadFailures.class);
    private static final int KEPT_MAX = 64;
    private static final Duration KEPT_FOR = Duration.ofMinutes(5);

    private final Map<Reader, ReadFailure> own = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(KEPT_MAX)
            .expireAfterWrite(KEPT_FOR)
            .<Reader, ReadFailure>build()
            .asMap();
    private final RateLimiter warnings = RateLimiter.create(1);
    private final LongAdder count = new LongAdder();
    private volatile Supplier<Collection<StatusResponse>> statuses = List::of;

    private record Reader(ResourceId resource, String name) {}

    /** Begins to count, and to include the failures of the other nodes. */
    public void start(Supplier<Collection<StatusResponse>> ofAllNodes, MeterRegistry meters) {
        statuses = ofAllNodes;
        FunctionCounter.builder("sluice.unreadable", count, LongAdder::sum)
                .description("reads that met a message or record that cannot be decrypted, or fetched from the tier")
                .register(meters);
    }

    public void add(ResourceId resource, String name, String reason) {
        count.increment();
        if (put(resource, "", reason) && warnings.tryAcquire()) {
            LOG.warn("cannot read stored data resource={}: {}", name, reason);
        }
    }

    /** Records where one reader stands. Returns whether it had no failure before. */
    public boolean put(ResourceId resource, String reader, String reason) {
        var failure = ReadFailure.newBuilder()
                .setResource(resource.value())
                .setReader(reader)
                .setReason(reason);
        return own.put(new Reader(resource, reader), failure.build()) == null;
    }

    public void remove(ResourceId resource, String reader) {
        own.remove(new Reader(resource, reader));
    }

    public void addTo(StatusResponse.Builder status) {
        own.values().forEach(status::addReadFailures);
    }

    /** Looks reasons up by resource and reader, in the whole cluster as of now. A reason is empty if there is none. */
    public BiFunction<ResourceId, String, String> reasons() {
        Map<Reader, String> reasons = new HashMap<>();
        Stream.concat(
                        statuses.get().stream().flatMap(status -> status.getReadFailuresList().stream()),
                        own.values().stream())
                .forEach(one ->
                        reasons.put(new Reader(new ResourceId(one.getResource()), one.getReader()), one.getReason()));
        return (resource, reader) -> reasons.getOrDefault(new Reader(resource, reader), "");
    }
}
