package io.sluice.node.edge.queue.message;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Format;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Finds out whether a queue has {@code Extensions}. Only a yes is cached: a stale no would ignore an idempotency key
 * without an error. Thread-safe.
 */
public final class ExtendedQueues {
    private static final int KEPT_MAX = 10_000;
    private static final long KEPT_MILLIS = 1_000;

    private final QueueRouting routing;
    private final LongSupplier clockMillis;

    private final Cache<ResourceId, Extensions> extended =
            CacheBuilder.newBuilder().maximumSize(KEPT_MAX).build();

    /** What a send to a queue with extensions needs to know. */
    record Extensions(long nowMillis, boolean contentBasedDeduplication) {
        /** Empty if a queue with these attributes has none. */
        static Optional<Extensions> of(Map<String, String> attributes, long nowMillis) {
            return QueueAttribute.EXTENSIONS.isTrueIn(attributes)
                    ? Optional.of(
                            new Extensions(nowMillis, QueueAttribute.CONTENT_BASED_DEDUPLICATION.isTrueIn(attributes)))
                    : Optional.empty();
        }
    }

    public ExtendedQueues(QueueRouting routing, LongSupplier clockMillis) {
        this.routing = routing;
        this.clockMillis = clockMillis;
    }

    /** @param needed false if the send uses no extension, which saves the query */
    CompletableFuture<Optional<Extensions>> of(ApiCall call, LocatedResource queue, boolean needed) {
        if (!needed) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Extensions known = extended.getIfPresent(queue.id());
        if (known != null && Math.abs(clockMillis.getAsLong() - known.nowMillis) < KEPT_MILLIS) {
            return CompletableFuture.completedFuture(Optional.of(extensions(known.contentBasedDeduplication)));
        }
        return attributes(call, queue).thenApply(attributes -> note(queue, attributes));
    }

    /** Queries the queue only if an entry needs that. */
    CompletableFuture<CopyTerms.Target> target(
            ApiCall call, LocatedResource queue, List<SendMessageBatchRequestEntry> entries) {
        CompletableFuture<Map<String, String>> settings = entries.stream().anyMatch(CopyTerms::needsSettings)
                ? attributes(call, queue)
                : CompletableFuture.completedFuture(Map.of());
        return settings.thenApply(found ->
                new CopyTerms.Target(found, queue.isFifo(), routing.format(queue.tablet()) >= Format.FORMER_KEYS));
    }

    private CompletableFuture<Map<String, String>> attributes(ApiCall call, LocatedResource queue) {
        return routing.query(call, queue.tablet(), new QueueQuery.DescribeQueue(queue.id()))
                .thenApply(reply -> QueueRouting.expect(QueueReply.QueueDescribed.class, reply, queue.name())
                        .attributes());
    }

    private Optional<Extensions> note(LocatedResource queue, Map<String, String> attributes) {
        Optional<Extensions> found = Extensions.of(attributes, clockMillis.getAsLong());
        found.ifPresent(one -> extended.put(queue.id(), one));
        return found;
    }

    private Extensions extensions(boolean contentBased) {
        return new Extensions(clockMillis.getAsLong(), contentBased);
    }
}
