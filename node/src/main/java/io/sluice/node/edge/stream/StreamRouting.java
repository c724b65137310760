package io.sluice.node.edge.stream;

import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamDefinition;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ApiOperation;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.resource.Arn;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.edge.resource.ResourceRouting;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Finds streams and their shards, and checks access to them. */
final class StreamRouting extends ResourceRouting {
    static final int NAME_CHARS_MAX = 128;
    private static final int CACHED_SHARDS_MAX = 50_000;
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_.-]{1," + NAME_CHARS_MAX + "}");

    /** Streams have no resource policies, so only their own account has access. */
    private static final PolicyCache.Source POLICIES =
            new PolicyCache.Source(stream -> new StreamQuery.Describe(stream, false), reply -> "");

    private final String region;
    private final CallIds ids;

    /** The shards of a stream never change, and ids are never reused. */
    private final Map<ResourceId, ShardMap> maps = new ConcurrentHashMap<>();

    private final AtomicInteger cachedShards = new AtomicInteger();

    StreamRouting(ServiceParts parts) {
        super(parts.router(), parts.authorizer(POLICIES));
        this.region = parts.region();
        this.ids = parts.ids();
    }

    String arn(ResourceName stream) {
        return Arn.of(region, stream);
    }

    CallId id(String requestId, ApiOperation operation, ResourceName stream) {
        return ids.of(requestId, operation, stream).orThrow();
    }

    /** The stream that a request gives by name, by ARN or by both. */
    ResourceName name(ApiCall call, String name, String arnText) {
        if (arnText.isEmpty()) {
            StreamErrors.require(!name.isEmpty(), "Either StreamName or StreamARN should be provided.");
            return checked(call.account(), name);
        }
        String prefix = ResourceKind.STREAM.arnPrefix();
        Arn arn = Arn.parse(arnText)
                .filter(parsed ->
                        parsed.isOf(ResourceKind.STREAM) && parsed.resource().startsWith(prefix))
                .orElseThrow(() -> StreamErrors.violation("streamARN", "be the ARN of a stream"));
        ResourceName stream = checked(arn.account(), arn.resource().substring(prefix.length()));
        if (!name.isEmpty() && !name.equals(stream.name())) {
            throw StreamErrors.invalid(
                    "Input stream name " + name + " doesn't match the inferred name in stream arn " + arnText);
        }
        if (!arn.region().equals(region)) {
            throw StreamErrors.missing(stream);
        }
        return stream;
    }

    private static ResourceName checked(String account, String name) {
        if (!NAME.matcher(name).matches()) {
            throw StreamErrors.violation("streamName", "satisfy regular expression pattern: " + NAME);
        }
        return new ResourceName(ResourceKind.STREAM, account, name);
    }

    CompletableFuture<LocatedResource> locate(ApiCall call, ResourceName name) {
        return find(call, call.action(), name).thenApply(found -> found.orElseThrow(() -> StreamErrors.missing(name)));
    }

    CompletableFuture<StreamReply.Described> describe(ApiCall call, LocatedResource stream, boolean withShards) {
        return query(call, TabletId.CATALOG, new StreamQuery.Describe(stream.id(), withShards))
                .thenApply(reply -> StreamErrors.expect(StreamReply.Described.class, reply, stream.name()));
    }

    CompletableFuture<StreamDefinition> definition(ApiCall call, ResourceName name) {
        return locate(call, name)
                .thenCompose(stream -> describe(call, stream, false))
                .thenApply(StreamReply.Described::definition);
    }

    CompletableFuture<ShardMap> shards(ApiCall call, ResourceName name) {
        return shards(call, name, () -> StreamErrors.missing(name));
    }

    CompletableFuture<ShardMap> shards(ApiCall call, ResourceName name, Supplier<ApiFailure> missing) {
        return find(call, call.action(), name).thenCompose(found -> {
            LocatedResource stream = found.orElseThrow(missing);
            ShardMap cached = maps.get(stream.id());
            return cached != null
                    ? CompletableFuture.completedFuture(cached)
                    : describe(call, stream, true).thenApply(described -> cache(stream, described.shards()));
        });
    }

    private ShardMap cache(LocatedResource stream, List<ShardPlacement> shards) {
        if (cachedShards.addAndGet(shards.size()) > CACHED_SHARDS_MAX) {
            cachedShards.set(shards.size());
            maps.clear();
        }
        return maps.computeIfAbsent(stream.id(), id -> new ShardMap(stream, shards));
    }
}
