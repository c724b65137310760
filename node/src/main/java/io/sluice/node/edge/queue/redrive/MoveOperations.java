package io.sluice.node.edge.queue.redrive;

import io.sluice.api.v1.CancelMessageMoveTaskRequest;
import io.sluice.api.v1.CancelMessageMoveTaskResponse;
import io.sluice.api.v1.ListMessageMoveTasksRequest;
import io.sluice.api.v1.ListMessageMoveTasksResponse;
import io.sluice.api.v1.ListMessageMoveTasksResultEntry;
import io.sluice.api.v1.StartMessageMoveTaskRequest;
import io.sluice.api.v1.StartMessageMoveTaskResponse;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.Names;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.Destination;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueArn;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueuePages;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.browse.MoveEntry;
import io.sluice.node.model.queue.browse.MoveState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Starts, lists and cancels message move tasks, which move messages out of dead-letter queues. */
public final class MoveOperations {
    private static final Action SEND = Action.of(ResourceKind.QUEUE, "SendMessage");
    private static final Action RECEIVE = Action.of(ResourceKind.QUEUE, "ReceiveMessage");
    private static final Action DELETE = Action.of(ResourceKind.QUEUE, "DeleteMessage");
    private static final String SOURCE = "SourceArn";
    private static final String DESTINATION = "DestinationArn";

    /** The failure reason of a redrive that has given up on some of its messages. */
    private static final String LEFT_BEHIND = "MessagesLeftBehind";

    private final QueueRouting routing;
    private final QueueAddresses addresses;
    private final CallIds ids;
    private final WorkPermissions permissions;

    public MoveOperations(QueueRouting routing, QueueAddresses addresses, CallIds ids, WorkPermissions permissions) {
        this.permissions = permissions;
        this.routing = routing;
        this.addresses = addresses;
        this.ids = ids;
    }

    public CompletableFuture<StartMessageMoveTaskResponse> start(ApiCall call, StartMessageMoveTaskRequest request) {
        return checked(request)
                .compose(arn -> find(call, SOURCE, arn)
                        .thenCompose(source -> takes(call, arn).thenApply(allowed -> source))
                        .thenCompose(source -> isTarget(call, source)
                                .thenCompose(isTarget -> isTarget
                                        ? destination(call, request.getDestinationArn(), source)
                                        : ApiFailure.future(QueueErrors.noDeadLetterQueue()))
                                .thenCompose(destination -> start(call, request, source, destination))));
    }

    private static Validated<QueueArn> checked(StartMessageMoveTaskRequest request) {
        int perSecond = request.hasMaxNumberOfMessagesPerSecond() ? request.getMaxNumberOfMessagesPerSecond() : 1;
        if (perSecond < 1 || perSecond > Limits.MOVES_PER_SECOND_MAX) {
            return Validated.bad(QueueErrors.value(
                    perSecond, "MaxNumberOfMessagesPerSecond", "Must be between 1 and 500, if provided."));
        }
        return QueueArn.parameter(SOURCE, request.getSourceArn());
    }

    /** A move receives and deletes messages, so the caller needs both permissions (AWS: the same). */
    private CompletableFuture<LocatedResource> takes(ApiCall call, QueueArn source) {
        return find(call, RECEIVE, SOURCE, source).thenCompose(found -> find(call, DELETE, SOURCE, source));
    }

    private CompletableFuture<LocatedResource> find(ApiCall call, String parameter, QueueArn arn) {
        return find(call, call.action(), parameter, arn);
    }

    private CompletableFuture<LocatedResource> find(ApiCall call, Action action, String parameter, QueueArn arn) {
        return arn.resource(addresses)
                .map(name -> routing.find(call, action, name))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                .thenApply(queue -> queue.orElseThrow(() -> new ApiFailure(QueueErrors.missingArn(parameter))));
    }

    /** Whether the queue is the dead-letter queue of another one. */
    private CompletableFuture<Boolean> isTarget(ApiCall call, LocatedResource source) {
        return routing.query(call, TabletId.CATALOG, new CatalogQuery.ListSources(source.id(), "", 1))
                .thenApply(reply -> reply instanceof CatalogReply.Names names
                        && !names.names().isEmpty());
    }

    private CompletableFuture<Optional<Destination>> destination(ApiCall call, String text, LocatedResource source) {
        if (text.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return QueueArn.parameter(DESTINATION, text)
                .compose(arn -> find(call, SEND, DESTINATION, arn).thenApply(queue -> {
                    if (queue.id().equals(source.id())) {
                        throw new ApiFailure(
                                QueueErrors.invalid("Source queue arn and destination queue arn cannot be the same."));
                    }
                    if (arn.isFifo() != isFifo(source.name())) {
                        throw new ApiFailure(QueueErrors.invalid(
                                "The source queue and destination queue must be of the same queue type."));
                    }
                    return Optional.of(new Destination(
                            queue.id(), queue.tablet(), queue.name().name()));
                }));
    }

    private static boolean isFifo(ResourceName name) {
        return name.name().endsWith(Names.FIFO_SUFFIX);
    }

    private CompletableFuture<StartMessageMoveTaskResponse> start(
            ApiCall call,
            StartMessageMoveTaskRequest request,
            LocatedResource source,
            Optional<Destination> destination) {
        call.concerns(source.tablet());
        var command = new QueueCommand.StartMove(
                source.id(),
                destination,
                request.getMaxNumberOfMessagesPerSecond(),
                Optional.empty(),
                routing.creator(call, source));
        return ids.of(call, request.getRequestId(), ApiOperation.START_MESSAGE_MOVE_TASK, source.name())
                .compose(id -> routing.startMove(call, source, id, command))
                .thenApply(reply -> QueueRouting.expect(QueueReply.MoveStarted.class, reply, source.name()))
                .thenApply(started -> StartMessageMoveTaskResponse.newBuilder()
                        .setTaskHandle(TaskHandles.of(source.id(), started.number(), addresses.arn(source.name())))
                        .build());
    }

    public CompletableFuture<ListMessageMoveTasksResponse> list(ApiCall call, ListMessageMoveTasksRequest request) {
        int resultsMax = request.hasMaxResults() ? request.getMaxResults() : 1;
        ApiError problem = QueuePages.lengthProblem(resultsMax, Limits.MOVES_KEPT_MAX);
        if (problem != null) {
            return ApiFailure.future(problem);
        }
        return QueueArn.parameter(SOURCE, request.getSourceArn())
                .compose(arn -> find(call, SOURCE, arn))
                .thenCompose(source -> routing.query(call, source.tablet(), new QueueQuery.ListMoves(source.id()))
                        .thenApply(reply -> QueueRouting.expect(QueueReply.Moves.class, reply, source.name()))
                        .thenCompose(moves -> Futures.map(
                                moves.moves().stream().limit(resultsMax).toList(),
                                move -> failure(call, source, move)
                                        .thenApply(failure -> entry(source, move, failure)))))
                .thenApply(entries -> ListMessageMoveTasksResponse.newBuilder()
                        .addAllResults(entries)
                        .build());
    }

    /** A refusal is not stored: the leader and this listing ask the same policies. */
    private CompletableFuture<String> failure(ApiCall call, LocatedResource source, MoveEntry move) {
        return move.state() == MoveState.RUNNING && !call.caller().identity().trusted()
                ? WorkPermissions.shown(permissions.ofMove(move, source))
                : CompletableFuture.completedFuture(move.failure());
    }

    private ListMessageMoveTasksResultEntry entry(LocatedResource source, MoveEntry move, String failure) {
        String sourceArn = addresses.arn(source.name());
        ListMessageMoveTasksResultEntry.Builder entry = ListMessageMoveTasksResultEntry.newBuilder()
                .setStatus(move.state().name())
                .setSourceArn(sourceArn)
                .setApproximateNumberOfMessagesMoved(move.moved())
                .setApproximateNumberOfMessagesToMove(move.toMove())
                .setFailureReason(failure)
                .setCreator(Creators.arn(move.creator()))
                .setStartedTimestamp(move.startedMillis())
                .setDiscards(move.discards());
        move.selection()
                .ifPresent(selection -> entry.setRedriveHandle(TaskHandles.of(source.id(), move.number(), sourceArn))
                        .setScanned(selection.scanned())
                        .setExpression(selection.filter().expression())
                        .setLeftBehind(selection.pass().passedOver())
                        .addAllTargetQueues(selection.targets()));
        if (move.state() == MoveState.COMPLETED && entry.getLeftBehind() > 0) {
            entry.setStatus(MoveState.FAILED.name()).setFailureReason(LEFT_BEHIND);
        }
        if (move.state() == MoveState.RUNNING) {
            entry.setTaskHandle(TaskHandles.of(source.id(), move.number(), sourceArn));
        }
        if (!move.destination().isEmpty()) {
            entry.setDestinationArn(addresses.arn(
                    new ResourceName(source.name().kind(), source.name().account(), move.destination())));
        }
        if (move.perSecond() > 0) {
            entry.setMaxNumberOfMessagesPerSecond(move.perSecond());
        }
        return entry.build();
    }

    public CompletableFuture<CancelMessageMoveTaskResponse> cancel(ApiCall call, CancelMessageMoveTaskRequest request) {
        return TaskHandles.read(request.getTaskHandle())
                .compose(handle -> handle.source()
                        .resource(addresses)
                        .map(name -> routing.find(call, call.action(), name))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                        .thenCompose(queue -> {
                            if (queue.isEmpty()) {
                                return ApiFailure.future(QueueErrors.missingArn(SOURCE));
                            }
                            LocatedResource source = queue.get();
                            return handle.task()
                                    .filter(task -> task.queue().equals(source.id()))
                                    .map(task -> cancel(call, request.getRequestId(), source, task.sequence()))
                                    .orElseGet(() -> ApiFailure.future(QueueErrors.missingTask()));
                        }));
    }

    private CompletableFuture<CancelMessageMoveTaskResponse> cancel(
            ApiCall call, String requestId, LocatedResource source, long number) {
        return ids.of(call, requestId, ApiOperation.CANCEL_MESSAGE_MOVE_TASK, source.name())
                .compose(id ->
                        routing.execute(call, source, id.only(), new QueueCommand.CancelMove(source.id(), number)))
                .thenCompose(reply -> reply.equals(new Reply.Rejected(RejectionCode.MOVE_MISSING))
                        ? cancelEnded(call, source, number)
                        : CompletableFuture.completedFuture(reply))
                .thenApply(reply -> QueueRouting.expect(QueueReply.MoveCancelled.class, reply, source.name()))
                .thenApply(cancelled -> CancelMessageMoveTaskResponse.newBuilder()
                        .setApproximateNumberOfMessagesMoved(cancelled.moved())
                        .build());
    }

    /** A task that is cancelled already gives its count again. */
    private CompletableFuture<Reply> cancelEnded(ApiCall call, LocatedResource source, long number) {
        return routing.query(call, source.tablet(), new QueueQuery.ListMoves(source.id()))
                .thenApply(reply -> {
                    MoveEntry move = QueueRouting.expect(QueueReply.Moves.class, reply, source.name()).moves().stream()
                            .filter(one -> one.number() == number)
                            .findFirst()
                            .orElseThrow(() -> new ApiFailure(QueueErrors.missingTask()));
                    if (move.state() != MoveState.CANCELLING && move.state() != MoveState.CANCELLED) {
                        throw new ApiFailure(QueueErrors.invalid("Only active tasks can be cancelled."));
                    }
                    return new QueueReply.MoveCancelled(move.moved());
                });
    }
}
