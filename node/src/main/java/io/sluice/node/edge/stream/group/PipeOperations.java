package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.CreatePipeResponse;
import io.sluice.api.v1.DeletePipeRequest;
import io.sluice.api.v1.DeletePipeResponse;
import io.sluice.api.v1.ListPipesRequest;
import io.sluice.api.v1.ListPipesResponse;
import io.sluice.api.v1.SetPipePausedRequest;
import io.sluice.api.v1.SetPipePausedResponse;
import io.sluice.api.v1.StreamPipe;
import io.sluice.api.v1.UpdatePipeRequest;
import io.sluice.api.v1.UpdatePipeResponse;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.machine.stream.FilterRules;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.node.model.stream.ShardPosition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Creates, changes, lists and deletes pipes. */
record PipeOperations(GroupServices services, HandlerAccess shared, PipeResources resources) {
    private static final Action READ = Action.of(ResourceKind.STREAM, "GetRecords");
    private static final Action RECEIVE = Action.of(ResourceKind.QUEUE, "ReceiveMessage");
    private static final Action DELETE = Action.of(ResourceKind.QUEUE, "DeleteMessage");

    CompletableFuture<CreatePipeResponse> create(ApiCall call, CreatePipeRequest request) {
        StreamErrors.require(
                request.getSourceQueueName().isEmpty() || !request.hasStartingPosition(),
                "A queue has no starting position.");
        return permitted(call, request.getStreamName(), request.getSourceQueueName(), request.getPipe())
                .thenCompose(source -> beginning(call, source, request)
                        .thenCompose(positions -> change(
                                call,
                                source,
                                request.getRequestId(),
                                ApiOperation.CREATE_PIPE,
                                new ConsumerCommand.CreatePipe(stored(call, source, request.getPipe()), positions))))
                .thenApply(done -> CreatePipeResponse.getDefaultInstance());
    }

    private CompletableFuture<List<ShardPosition>> beginning(
            ApiCall call, LocatedResource source, CreatePipeRequest request) {
        return request.getSourceQueueName().isEmpty()
                ? services.beginningOfPipe(call, source, request.getStartingPosition())
                : CompletableFuture.completedFuture(List.of());
    }

    CompletableFuture<UpdatePipeResponse> update(ApiCall call, UpdatePipeRequest request) {
        return permitted(call, request.getStreamName(), request.getSourceQueueName(), request.getPipe())
                .thenCompose(source -> updating(call, source, request.getPipe())
                        .thenCompose(update ->
                                change(call, source, request.getRequestId(), ApiOperation.UPDATE_PIPE, update)))
                .thenApply(done -> UpdatePipeResponse.getDefaultInstance());
    }

    /** A caller may send back the secret that it has listed, which needs no newer format, and masked URLs. */
    private CompletableFuture<ConsumerCommand> updating(ApiCall call, LocatedResource source, StreamPipe given) {
        return services.pipes(call, source.id()).thenApply(all -> {
            Optional<Pipe> before = all.stream()
                    .filter(pipe ->
                            pipe.source().equals(source.id()) && pipe.name().equals(given.getPipeName()))
                    .findFirst();
            Pipe wanted = stored(
                    call,
                    source,
                    before.map(pipe -> targets().unmasked(given, pipe)).orElse(given));
            PipeTarget target = wanted.target();
            boolean keepsSecret = given.getSigningSecret().isEmpty()
                    || before.filter(pipe -> target.withSecretOf(pipe.target()).equals(target))
                            .isPresent();
            return new ConsumerCommand.UpdatePipe(wanted, !keepsSecret);
        });
    }

    CompletableFuture<SetPipePausedResponse> setPaused(ApiCall call, SetPipePausedRequest request) {
        // AWS has no operation that would resume a channel after a restore.
        GroupServices.checked(
                "pipeName", request.getPipeName().replaceFirst("^" + PipeOwner.prefix(ResourceKind.CHANNEL), ""));
        String group = Pipe.GROUP_PREFIX + request.getPipeName();
        return resources
                .permitChange(call, request.getPipeName())
                .orElseGet(CompletableFuture::allOf)
                .thenCompose(allowed -> source(call, request.getStreamName(), request.getSourceQueueName()))
                .thenCompose(source -> change(
                        call,
                        source,
                        request.getRequestId(),
                        ApiOperation.SET_PIPE_PAUSED,
                        new ConsumerCommand.PausePipe(source.id(), group, request.getPaused())))
                .thenApply(done -> SetPipePausedResponse.getDefaultInstance());
    }

    CompletableFuture<ListPipesResponse> list(ApiCall call, ListPipesRequest request) {
        if (request.getWithSecrets()) {
            shared.requireHandlerPermission(call);
        }
        return source(call, request.getStreamName(), request.getSourceQueueName())
                .thenCompose(source -> services.pipes(call, source.id())
                        .thenApply(all -> ListPipesResponse.newBuilder()
                                .addAllPipes(all.stream()
                                        .filter(pipe -> pipe.source().equals(source.id())
                                                && pipe.owner().isEmpty())
                                        .map(pipe -> shown(pipe, request.getWithSecrets()))
                                        .toList())
                                .build()));
    }

    CompletableFuture<DeletePipeResponse> delete(ApiCall call, DeletePipeRequest request) {
        String group = Pipe.GROUP_PREFIX + GroupServices.checked("pipeName", request.getPipeName());
        return source(call, request.getStreamName(), request.getSourceQueueName())
                .thenCompose(source -> change(
                        call,
                        source,
                        request.getRequestId(),
                        ApiOperation.DELETE_CONSUMER_GROUP,
                        new ConsumerCommand.Delete(source.id(), group)))
                .thenApply(done -> DeletePipeResponse.getDefaultInstance());
    }

    /** Throws unless the pipe is valid for a source of this name. */
    void check(ResourceName source, StreamPipe pipe) {
        GroupServices.checked("pipeName", pipe.getPipeName());
        targets().check(source, pipe);
    }

    /** The call's action is asked for in the service of the source: {@code kinesis:} or {@code sqs:}. */
    private CompletableFuture<LocatedResource> source(ApiCall call, String stream, String queue) {
        if (queue.isEmpty()) {
            return services.stream(call, stream);
        }
        StreamErrors.require(stream.isEmpty(), "A pipe reads a stream or a queue, not both.");
        return services.queue(call, Action.of(ResourceKind.QUEUE, call.action().operation()), queue);
    }

    /** Finds the source, if the pipe is valid and the caller may do all that the pipe will. */
    private CompletableFuture<LocatedResource> permitted(ApiCall call, String stream, String queue, StreamPipe pipe) {
        if (PipeTargets.leavesCluster(pipe)) {
            shared.requireHandlerPermission(call);
        }
        check(
                queue.isEmpty()
                        ? new ResourceName(ResourceKind.STREAM, call.account(), stream)
                        : new ResourceName(ResourceKind.QUEUE, call.account(), queue),
                pipe);
        CompletableFuture<LocatedResource> permitted = source(call, stream, queue)
                .thenCompose(found -> {
                    if (queue.isEmpty()) {
                        return services.stream(call.as(READ), stream);
                    }
                    return pipe.getLink().getRemoteSource().isEmpty()
                            ? services.queue(call, RECEIVE, queue)
                                    .thenCompose(may -> services.queue(call, DELETE, queue))
                            : services.queue(call, queue);
                });
        return permitted.thenCompose(
                source -> targets().probe(call, source, pipe).thenApply(may -> source));
    }

    private CompletableFuture<Reply> change(
            ApiCall call, LocatedResource source, String requestId, ApiOperation operation, ConsumerCommand command) {
        return services.parts()
                .ids()
                .of(call, requestId, operation, source.name())
                .compose(id -> refusalBeforeTheUpgrade(call, command)
                        .thenCompose(refusal -> refusal.map(CompletableFuture::completedFuture)
                                .orElseGet(
                                        () -> services.routing().execute(call, TabletId.CATALOG, id.only(), command))))
                .thenApply(reply -> expectDone(reply, source.name()));
    }

    /** Until the rules check filters, two calls that race can both succeed. The workers then pause both pipes. */
    private CompletableFuture<Optional<Reply>> refusalBeforeTheUpgrade(ApiCall call, ConsumerCommand command) {
        return services.routing().format(TabletId.CATALOG) >= Format.FILTERS_ALONE
                ? CompletableFuture.completedFuture(Optional.empty())
                : services.pipes(call).thenApply(pipes -> FilterRules.refusal(command, pipes));
    }

    private static Reply expectDone(Reply reply, ResourceName source) {
        StreamErrors.require(
                !StreamErrors.isRejected(reply, RejectionCode.ATTRIBUTE_INVALID),
                "A pipe keeps its kind: to a queue, to a handler, a pull or a push. Delete the pipe first.");
        if (reply instanceof Reply.Rejected rival && rival.code() == RejectionCode.CONSUMER_GROUP_IN_USE) {
            throw StreamErrors.invalid("A pipe with a filter must be the only one that takes messages from its queue,"
                    + " because it deletes those that do not match. Queue " + source.name() + " also has the pipe "
                    + rival.detail() + ". Give each pipe a queue of its own, or remove the filters.");
        }
        if (source.kind() == ResourceKind.QUEUE && StreamErrors.isRejected(reply, RejectionCode.RESOURCE_MISSING)) {
            throw GroupServices.missingQueue(source.name());
        }
        return StreamErrors.expect(Reply.class, reply, source);
    }

    private Pipe stored(ApiCall call, LocatedResource source, StreamPipe given) {
        ResourceName name = source.name();
        int format = services.routing().format(TabletId.CATALOG);
        PipeTarget target = targets().stored(name, given, format);
        // The check of the pipe has refused a target that its source cannot have.
        PipeRoute route = name.kind() == ResourceKind.QUEUE
                ? new PipeRoute.FromQueue(source.id(), name.name(), (PipeTarget.OfQueue) target)
                : new PipeRoute.FromStream(source.id(), name.name(), (PipeTarget.OfStream) target);
        return Pipe.of(name.account(), given.getPipeName(), route)
                .withState(given.getPaused(), "")
                .takenOverBy(Creators.of(call, format));
    }

    private StreamPipe shown(Pipe pipe, boolean withSecrets) {
        return targets()
                .shown(pipe, withSecrets)
                .setPipeName(pipe.name())
                .setPaused(pipe.paused())
                .setLastError(pipe.lastError())
                .setCreator(Creators.arn(pipe.creator()))
                .build();
    }

    private PipeTargets targets() {
        return new PipeTargets(services, shared);
    }
}
