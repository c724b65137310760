package io.sluice.node.edge.stream.shard;

import com.google.protobuf.Message;
import io.sluice.api.v1.StreamIdentifier;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Policy;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.api.stream.ResourceSettings;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.resource.Deletions;
import io.sluice.node.edge.resource.ResourceAuthorizer;
import io.sluice.node.model.Creator;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeOwner;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Finds and changes delivery streams, channels and queues on streams, for callers who may. */
public record PipeResources(StreamRouting routing, LocalShards local, ResourceAuthorizer authorizer) {
    private static final int PAGE_MAX = 100;
    private static final Action READ = Action.of(ResourceKind.STREAM, "GetRecords");

    /** The operation of AWS that changes a resource of each kind. */
    private static final Map<ResourceKind, String> UPDATES = Map.of(
            ResourceKind.DELIVERY_STREAM, "UpdateDestination",
            ResourceKind.CHANNEL, "UpdateChannel",
            ResourceKind.STREAM_QUEUE, "UpdateQueue");

    /** A page of a listing. The token is empty on the last. */
    public record Page(List<OwnedPipe> resources, String nextToken) {}

    /** The same in each retry of the call that creates a queue or a channel. */
    public static ResourceName newId(ResourceName name, CallId call) {
        String seed = name + " " + call.client() + " " + call.call();
        return new ResourceName(
                name.kind(),
                name.account(),
                UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .replace("-", ""));
    }

    public ResourceName name(ResourceKind kind, String arnText) {
        String prefix = kind.arnPrefix();
        ResourceName name = Arn.parse(arnText)
                .filter(arn -> arn.isOf(kind) && arn.resource().startsWith(prefix))
                .map(arn -> new ResourceName(kind, arn.account(), arn.resource().substring(prefix.length())))
                .filter(parsed -> StreamRouting.NAME.matcher(parsed.name()).matches())
                .orElseThrow(() -> StreamErrors.invalid("That is not the ARN of a " + prefix.replace('/', '.')));
        if (!routing.arn(name).equals(arnText)) {
            throw StreamErrors.missing(name);
        }
        return name;
    }

    /** The stream that a new resource will read. Its creator must be allowed to. */
    public CompletableFuture<LocatedResource> source(ApiCall call, String streamArn) {
        ResourceName name = routing.name(call, "", streamArn);
        StreamErrors.require(name.account().equals(call.account()), "The stream must belong to the caller's account.");
        return routing.locate(call.as(READ), name);
    }

    public CompletableFuture<OwnedPipe> find(ApiCall call, ResourceName id) {
        return authorized(call, id, read(call, id));
    }

    /** For calls that move records: asks the catalog's leader only if this node's replica lacks the resource. */
    public CompletableFuture<OwnedPipe> findNearby(ApiCall call, ResourceName id) {
        return authorized(
                call,
                id,
                local.read(TabletId.CATALOG, query(id), ConsumerReply.Resources.class)
                        .map(ConsumerReply.Resources::found)
                        .filter(found -> !found.isEmpty())
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> read(call, id)));
    }

    /**
     * If a pipe of this name works for a resource, the result fails unless that exists and the caller may change it.
     * Empty for the name of an ordinary pipe.
     */
    public Optional<CompletableFuture<?>> permitChange(ApiCall call, String pipeName) {
        return UPDATES.keySet().stream()
                .filter(kind -> pipeName.startsWith(PipeOwner.prefix(kind)))
                .findAny()
                .map(kind -> findByName(
                        call.as(Action.of(kind, Objects.requireNonNull(UPDATES.get(kind)))),
                        new ResourceName(
                                kind,
                                call.account(),
                                pipeName.substring(PipeOwner.prefix(kind).length()))));
    }

    /** The ARNs of channels and queues have an id instead of their name. */
    private CompletableFuture<OwnedPipe> findByName(ApiCall call, ResourceName named) {
        return read(call, new ResourceName(named.kind(), named.account(), ""))
                .thenApply(all -> all.stream()
                        .filter(one -> one.name().equals(named.name()))
                        .map(OwnedPipe::id)
                        .findAny()
                        .orElse(named))
                .thenCompose(id -> find(call, id));
    }

    /** Without a check of access, for a call that was permitted as a whole. */
    public CompletableFuture<OwnedPipe> findPermitted(ApiCall call, ResourceName id) {
        return read(call, id).thenApply(found -> only(found, id));
    }

    public CompletableFuture<Boolean> exists(ApiCall call, ResourceName id) {
        return read(call, id).thenApply(found -> !found.isEmpty());
    }

    private CompletableFuture<OwnedPipe> authorized(
            ApiCall call, ResourceName id, CompletableFuture<List<OwnedPipe>> lookup) {
        return authorizer
                .authorizePart(
                        call,
                        id.account(),
                        lookup,
                        any -> routing.arn(id),
                        found -> found.stream()
                                .findFirst()
                                .flatMap(one -> Policy.of(
                                        one.resource().policy(), one.resource().tags())))
                .thenApply(found -> only(found, id));
    }

    /** The caller's resources of a kind, ordered by name and without their settings. */
    public CompletableFuture<List<OwnedPipe>> list(ApiCall call, ResourceKind kind) {
        return routing.permit(call, new ResourceName(kind, call.account(), "*"))
                .thenCompose(allowed -> read(call, new ResourceName(kind, call.account(), "")))
                .thenApply(all -> all.stream()
                        .sorted(Comparator.comparing(OwnedPipe::name))
                        .toList());
    }

    /** A listing of Kinesis. {@code limit} is 0 if none was given. */
    public CompletableFuture<Page> page(
            ApiCall call, ResourceKind kind, List<StreamIdentifier> streams, int limit, String token) {
        int size = StreamErrors.limit(limit != 0, limit, PAGE_MAX);
        String after = StreamErrors.position(token);
        return list(call, kind)
                .thenApply(all -> all.stream()
                        .filter(one -> one.name().compareTo(after) > 0
                                && (streams.isEmpty() || isAmong(streamOf(one), streams)))
                        .toList())
                .thenApply(left -> left.size() <= size
                        ? new Page(left, "")
                        : new Page(
                                left.subList(0, size),
                                PageTokens.of(left.get(size - 1).name())));
    }

    public StreamIdentifier streamOf(OwnedPipe found) {
        return StreamIdentifier.newBuilder()
                .setStreamArn(routing.arn(found.pipe().sourceResource()))
                .setStreamCreationTimestamp(found.resource().sourceCreatedMillis())
                .build();
    }

    /** Some SDKs send whole seconds. */
    private static boolean isAmong(StreamIdentifier stream, List<StreamIdentifier> filters) {
        return filters.stream()
                .anyMatch(filter -> filter.getStreamArn().equals(stream.getStreamArn())
                        && (!filter.hasStreamCreationTimestamp()
                                || filter.getStreamCreationTimestamp() / 1000
                                        == stream.getStreamCreationTimestamp() / 1000));
    }

    /** Has the catalog apply a command, and throws its rejection under the given name. */
    public CompletableFuture<Reply> execute(ApiCall call, ResourceName name, RequestId id, Command command) {
        return routing.execute(call, TabletId.CATALOG, id, command)
                .thenApply(reply -> StreamErrors.expect(Reply.class, reply, name));
    }

    /** Replaces the settings, if they still have this version. */
    public CompletableFuture<Reply> update(
            ApiCall call, OwnedPipe found, String requestId, long version, Message description) {
        return update(call, found, requestId, version, description, Optional.empty());
    }

    /** Like {@link #update}. The resource then runs on behalf of the caller, if that may read its source. */
    public CompletableFuture<Reply> updateAndTakeOver(
            ApiCall call, OwnedPipe found, String requestId, long version, Message description) {
        Optional<Creator> caller = Creators.of(call, routing.catalogFormat());
        CompletableFuture<?> readable = caller.isEmpty() || found.pipe().ownsSource()
                ? CompletableFuture.allOf()
                : routing.locate(call.as(READ), found.pipe().sourceResource());
        return readable.thenApply(allowed -> caller)
                .exceptionallyCompose(thrown -> Failures.error(thrown).shape() == ErrorShape.ACCESS_DENIED
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(thrown))
                .thenCompose(creator -> update(call, found, requestId, version, description, creator));
    }

    private CompletableFuture<Reply> update(
            ApiCall call,
            OwnedPipe found,
            String requestId,
            long version,
            Message description,
            Optional<Creator> creator) {
        CallId id = routing.id(call, requestId, ApiOperation.UPDATE_PIPE_RESOURCE, found.id());
        return execute(
                call,
                found.id(),
                id.only(),
                new ConsumerCommand.UpdateResource(
                        found.pipe().source(),
                        found.pipe().group(),
                        version,
                        ResourceSettings.encode(description),
                        creator));
    }

    /** Deletes a resource with its pipe, after {@code before} has finished or deleted what else belongs to it. */
    public CompletableFuture<Void> delete(
            ApiCall call, ResourceName id, String requestId, Supplier<CompletableFuture<Void>> before) {
        CallId callId = routing.id(call, requestId, ApiOperation.DELETE_PIPE_RESOURCE, id);
        CompletableFuture<Reply> attempt = find(call, id).thenCompose(found -> deleteOnce(call, found, callId, before));
        return new Deletions(routing).succeedIfRetried(call, callId, attempt);
    }

    /** The request id does not guard {@code before}, so the catalog checks the id first. */
    private CompletableFuture<Reply> deleteOnce(
            ApiCall call, OwnedPipe found, CallId id, Supplier<CompletableFuture<Void>> before) {
        return new Deletions(routing)
                .hasSucceeded(call, id)
                .thenCompose(succeeded -> succeeded ? CompletableFuture.allOf() : before.get())
                .thenCompose(done -> delete(call, found, id));
    }

    /** A source of its own is retired, which deletes the pipe too. The catalog's leader then deletes the records. */
    private CompletableFuture<Reply> delete(ApiCall call, OwnedPipe found, CallId id) {
        Pipe pipe = found.pipe();
        return pipe.ownsSource()
                ? execute(call, found.id(), id.only(), new CatalogCommand.Retire(pipe.source()))
                : execute(
                        call,
                        pipe.sourceResource(),
                        id.only(),
                        new ConsumerCommand.Delete(pipe.source(), pipe.group()));
    }

    private CompletableFuture<List<OwnedPipe>> read(ApiCall call, ResourceName id) {
        return routing.query(call, TabletId.CATALOG, query(id))
                .thenApply(reply -> ((ConsumerReply.Resources) reply).found());
    }

    private static Query query(ResourceName id) {
        return new ConsumerQuery.FindResources(id.kind(), id.account(), id.name());
    }

    private static OwnedPipe only(List<OwnedPipe> found, ResourceName id) {
        return found.stream().findFirst().orElseThrow(() -> StreamErrors.missing(id));
    }
}
