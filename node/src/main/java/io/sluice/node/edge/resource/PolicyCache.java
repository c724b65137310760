package io.sluice.node.edge.resource;

import io.sluice.node.api.access.Policy;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.StreamSetting;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Caches the policies of resources. Each is read from its resource's leader at most once a second and parsed only if
 * its text has changed, so a new policy takes effect on every node within a second. So do the tags that it
 * reads. Thread-safe.
 */
public final class PolicyCache {
    public static final Source STREAMS = new Source(
            stream -> new StreamQuery.Describe(stream, false),
            reply -> reply instanceof StreamReply.Described found
                    ? found.definition().get(StreamSetting.POLICY)
                    : "");

    public static final Source QUEUES = new Source(
            QueueQuery.DescribeQueue::new,
            reply -> reply instanceof QueueReply.QueueDescribed queue
                    ? QueueAttribute.POLICY.in(queue.attributes())
                    : "");

    /** Maximum number of cached policies. */
    private static final int KEPT_MAX = 10_000;

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Router router;
    private final Source source;
    private final Map<LocatedResource, Kept> kept = new ConcurrentHashMap<>();

    /** Where a kind keeps its policies: the query, and the text in its reply, which is empty if there is none. */
    public record Source(Function<ResourceId, Query> query, Function<Reply, String> text) {}

    public PolicyCache(Router router, Source source) {
        this.source = source;
        this.router = router;
    }

    private record Read(String text, Optional<Policy> policy) {
        static Read of(String text) {
            return new Read(text, Policy.of(text, Map.of()));
        }
    }

    private record Kept(CompletableFuture<Read> read, long untilNanos) {
        boolean isFresh() {
            return !read.isCompletedExceptionally() && untilNanos - System.nanoTime() > 0;
        }
    }

    /** The policy of a resource; empty if it has none or if the resource was deleted. */
    public CompletableFuture<Optional<Policy>> of(LocatedResource resource) {
        Kept known = kept.get(resource);
        if (known == null || !known.isFresh()) {
            if (kept.size() >= KEPT_MAX) {
                kept.clear();
            }
            known = new Kept(ask(resource, known), System.nanoTime() + FRESH_NANOS);
            kept.put(resource, known);
        }
        // Each caller gets its own future, so that cancelling one does not cancel the others.
        return known.read().thenApply(Read::policy);
    }

    private CompletableFuture<Read> ask(LocatedResource resource, @Nullable Kept before) {
        // A stream has no home tablet: its settings are in the catalog.
        boolean stream = resource.name().kind().spansTablets();
        Source asked = stream ? STREAMS : resource.name().kind() == ResourceKind.QUEUE ? QUEUES : source;
        return router.query(
                        stream ? TabletId.CATALOG : resource.tablet(),
                        asked.query().apply(resource.id()),
                        System.nanoTime() + ASK_NANOS)
                .thenCompose(reply -> {
                    String text = asked.text().apply(reply);
                    Read last = before == null || before.read().isCompletedExceptionally()
                            ? null
                            : before.read().getNow(null);
                    Read read = last != null && last.text().equals(text) ? last : Read.of(text);
                    return read.policy().filter(Policy::readsTags).isEmpty()
                            ? CompletableFuture.completedFuture(read)
                            : tags(resource, reply)
                                    .thenApply(tags -> new Read(
                                            text, read.policy().flatMap(policy -> tags.map(policy::withTags))));
                });
    }

    /** Empty if the resource was deleted meanwhile. Only the description of a queue lacks the tags. */
    private CompletableFuture<Optional<Map<String, String>>> tags(LocatedResource resource, Reply described) {
        return switch (described) {
            case StreamReply.Described stream ->
                CompletableFuture.completedFuture(
                        Optional.of(stream.definition().tags()));
            case TopicReply.Described topic -> CompletableFuture.completedFuture(Optional.of(topic.tags()));
            default ->
                router.query(resource.tablet(), new QueueQuery.ListTags(resource.id()), System.nanoTime() + ASK_NANOS)
                        .thenApply(reply ->
                                reply instanceof Reply.Tags found ? Optional.of(found.tags()) : Optional.empty());
        };
    }

    /** Reads the policy from its leader, whatever is cached. */
    public CompletableFuture<Optional<Policy>> current(LocatedResource resource) {
        return ask(resource, kept.remove(resource)).thenApply(Read::policy);
    }
}
