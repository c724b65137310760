package io.sluice.node.edge.stream.shard;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.edge.resource.ResourceRouting;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.leader.stream.ShardSetup;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.RegisteredConsumer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Finds streams and their shards, and checks access to them. */
public final class StreamRouting extends ResourceRouting {
    public static final int NAME_CHARS_MAX = 128;

    public static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_.-]{1," + NAME_CHARS_MAX + "}");

    public static final String DIRECT_PUTS = PipeOwner.prefix(ResourceKind.DELIVERY_STREAM);

    private final String region;
    private final CallIds ids;

    private final Router router;
    private final ShardMaps maps;

    public StreamRouting(ServiceParts parts, ShardMaps maps) {
        super(parts.router(), parts.authorizer(PolicyCache.STREAMS));
        this.router = parts.router();
        this.maps = maps;
        this.region = parts.region();
        this.ids = parts.ids();
    }

    public String arn(ResourceName stream) {
        return Arn.of(region, stream);
    }

    public CallId id(ApiCall call, String requestId, ApiOperation operation, ResourceName stream) {
        return ids.of(call, requestId, operation, stream).orThrow();
    }

    /** The stream that a request gives by name, by ARN or by both. */
    public ResourceName name(ApiCall call, String name, String arnText) {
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
                    "Input stream name " + name + " doesn't match the inferred name in stream arn " + stream.name());
        }
        if (!arn.region().equals(region)) {
            throw StreamErrors.missing(stream);
        }
        return stream;
    }

    /** Like {@link #name}, but {@code firehose:NAME} stands for the direct puts of a delivery stream. */
    public ResourceName streamOrDirectPuts(ApiCall call, String name, String arnText) {
        if (!name.startsWith(DIRECT_PUTS) || !arnText.isEmpty()) {
            return name(call, name, arnText);
        }
        return new ResourceName(
                ResourceKind.DELIVERY_STREAM,
                call.account(),
                checked(call.account(), name.substring(DIRECT_PUTS.length())).name());
    }

    /** Direct puts need that action of Firehose instead of the call's own. */
    public CompletableFuture<LocatedResource> locate(ApiCall call, ResourceName name, String operationOfFirehose) {
        return locate(
                name.kind() == ResourceKind.DELIVERY_STREAM
                        ? call.as(Action.of(name.kind(), operationOfFirehose))
                        : call,
                name);
    }

    public static ResourceName checked(String account, String name) {
        if (!NAME.matcher(name).matches()) {
            throw StreamErrors.violation("streamName", "satisfy regular expression pattern: " + NAME);
        }
        return new ResourceName(ResourceKind.STREAM, account, name);
    }

    public CompletableFuture<LocatedResource> locate(ApiCall call, ResourceName name) {
        return find(call, call.action(), name).thenApply(found -> found.orElseThrow(() -> StreamErrors.missing(name)));
    }

    public CompletableFuture<StreamReply.Described> describe(ApiCall call, LocatedResource stream, boolean withShards) {
        return query(call, TabletId.CATALOG, new StreamQuery.Describe(stream.id(), withShards))
                .thenApply(reply -> StreamErrors.expect(StreamReply.Described.class, reply, stream.name()));
    }

    public CompletableFuture<ShardMap> shards(ApiCall call, ResourceName name) {
        return shards(call, name, () -> StreamErrors.missing(name));
    }

    public CompletableFuture<ShardMap> shards(ApiCall call, ResourceName name, Supplier<ApiFailure> missing) {
        return find(call, call.action(), name)
                .thenCompose(found -> maps.get(found.orElseThrow(missing), call.deadlineNanos()));
    }

    /** A format that every node understands. */
    public int catalogFormat() {
        return router.format(TabletId.CATALOG);
    }

    public ShardMaps maps() {
        return maps;
    }

    /**
     * Has the catalog define a reserved stream. If a quota refuses that, the reservation ends, because it would count
     * as a resource and keep its dedicated tablets.
     */
    public CompletableFuture<Reply> define(ApiCall call, ResourceId reserved, RequestId id, Command command) {
        return execute(call, TabletId.CATALOG, id, command)
                .thenCompose(reply -> StreamErrors.isRejected(reply, RejectionCode.SHARDS_QUOTA_REACHED)
                                || StreamErrors.isRejected(reply, RejectionCode.PIPES_QUOTA_REACHED)
                        ? execute(
                                        call,
                                        TabletId.CATALOG,
                                        RequestId.NONE,
                                        new CatalogCommand.CancelReservation(reserved))
                                .thenApply(_ -> reply)
                        : CompletableFuture.completedFuture(reply));
    }

    /** Completes the revision that a command began, or throws the command's rejection. */
    public CompletableFuture<Reply> setUp(ApiCall call, LocatedResource stream, Reply changed) {
        StreamErrors.expect(Reply.class, changed, stream.name());
        return new ShardSetup(router, stream.id(), call.deadlineNanos()).run().thenApply(reply -> {
            StreamErrors.expect(Reply.class, reply, stream.name());
            maps.forget(stream.id());
            return changed;
        });
    }

    public CompletableFuture<List<RegisteredConsumer>> consumers(ApiCall call, LocatedResource stream) {
        return query(call, TabletId.CATALOG, new StreamQuery.Consumers(stream.id()))
                .thenApply(reply -> ((StreamReply.Consumers) reply).consumers());
    }

    public CompletableFuture<Action> permitAccount(ApiCall call) {
        return permit(call, new ResourceName(ResourceKind.STREAM, call.account(), "*"));
    }

    /** Has the catalog apply a command, and throws its rejection. */
    public CompletableFuture<Reply> change(
            ApiCall call, LocatedResource stream, String requestId, ApiOperation operation, Command command) {
        return execute(
                        call,
                        TabletId.CATALOG,
                        id(call, requestId, operation, stream.name()).only(),
                        command)
                .thenApply(reply -> {
                    maps.forget(stream.id());
                    return StreamErrors.expect(Reply.class, reply, stream.name());
                });
    }

    /**
     * Asks the leader of a tablet which shards are worth reading, and has it wait while there is none. Cancelling the
     * future ends the wait.
     */
    public CompletableFuture<Reply> watch(TabletId tablet, StreamQuery.Watch watch, long deadlineNanos) {
        return router.query(tablet, watch, deadlineNanos);
    }

    /** A reshard stops the puts to all shards until every tablet has taken part, so none begins while one is down. */
    public void requireLeaders() {
        List<TabletId> down = router.leaderless();
        if (!down.isEmpty()) {
            throw new ApiFailure(
                    ErrorShape.SERVICE_UNAVAILABLE, "Shards cannot change while " + down + " have no leader.");
        }
    }
}
