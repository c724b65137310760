package io.sluice.node.edge.queue.redrive;

import com.google.common.hash.Hashing;
import io.sluice.api.v1.DeadLetterGroup;
import io.sluice.api.v1.DiscardMessagesRequest;
import io.sluice.api.v1.DiscardMessagesResponse;
import io.sluice.api.v1.ListDeadLetterGroupsRequest;
import io.sluice.api.v1.ListDeadLetterGroupsResponse;
import io.sluice.api.v1.MessageSelection;
import io.sluice.api.v1.MoveMessagesRequest;
import io.sluice.api.v1.MoveMessagesResponse;
import io.sluice.api.v1.RedriveDeadLettersRequest;
import io.sluice.api.v1.RedriveDeadLettersResponse;
import io.sluice.api.v1.UndoRedriveRequest;
import io.sluice.api.v1.UndoRedriveResponse;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.Destination;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.browse.BrowseCursors;
import io.sluice.node.edge.queue.browse.Selections;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.queue.RedriveId;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.node.model.queue.browse.DeadLetterCount;
import io.sluice.node.model.queue.browse.MoveEntry;
import io.sluice.node.model.queue.browse.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Groups and counts dead letters. Redrives, moves and deletes selected messages, and undoes redrives and moves. */
public final class RedriveOperations {
    private static final Action SEND = Action.of(ResourceKind.QUEUE, "SendMessage");
    private static final Action RECEIVE = Action.of(ResourceKind.QUEUE, "ReceiveMessage");
    private static final Action DELETE = Action.of(ResourceKind.QUEUE, "DeleteMessage");

    private final QueueRouting routing;
    private final QueueAddresses addresses;
    private final CallIds ids;

    public RedriveOperations(QueueRouting routing, QueueAddresses addresses, CallIds ids) {
        this.routing = routing;
        this.addresses = addresses;
        this.ids = ids;
    }

    public CompletableFuture<ListDeadLetterGroupsResponse> groups(ApiCall call, ListDeadLetterGroupsRequest request) {
        int scannedMax = request.hasMaxScanned() ? request.getMaxScanned() : Limits.BROWSE_SCANNED_MAX;
        if (scannedMax < 1 || scannedMax > Limits.BROWSE_SCANNED_MAX) {
            return ApiFailure.future(QueueErrors.value(
                    scannedMax, "MaxScanned", "Must be between 1 and " + Limits.BROWSE_SCANNED_MAX + "."));
        }
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> BrowseCursors.read(request.getCursor(), queue.id())
                        .compose(cursor -> Selections.filter(routing.messageIds(), request.getSelection(), List.of())
                                .compose(filter -> routing.query(
                                        call,
                                        queue.tablet(),
                                        new QueueQuery.CountDeadLetters(read(queue, filter, cursor, scannedMax)))))
                        .thenApply(reply -> shown(
                                queue, QueueRouting.expect(QueueReply.DeadLetterCounts.class, reply, queue.name()))));
    }

    private static QueueQuery.Browse read(
            LocatedResource queue, BrowseFilter filter, BrowseCursor cursor, int scannedMax) {
        return new QueueQuery.Browse(
                queue.id(),
                filter,
                cursor,
                OptionalLong.empty(),
                Limits.BROWSED_MAX,
                Limits.BROWSED_BYTES_MAX,
                scannedMax);
    }

    private ListDeadLetterGroupsResponse shown(LocatedResource queue, QueueReply.DeadLetterCounts counts) {
        ListDeadLetterGroupsResponse.Builder page = ListDeadLetterGroupsResponse.newBuilder()
                .setCursor(BrowseCursors.of(queue.id(), counts.next()))
                .setMore(counts.more())
                .setScanned(counts.scanned())
                .setFailed(counts.failed())
                .setAtMillis(counts.atMillis());
        for (DeadLetterCount count : counts.counts()) {
            page.addGroups(DeadLetterGroup.newBuilder()
                    .setReason(count.reason())
                    .setSourceQueue(count.source())
                    .setCount(count.count())
                    .setFirstTimestamp(count.firstMillis())
                    .setLastTimestamp(count.lastMillis())
                    .addAllMessageIds(count.ids().stream()
                            .map(id -> routing.messageIds().of(id.queue(), id.sequence()))
                            .toList()));
        }
        return page.build();
    }

    public CompletableFuture<RedriveDeadLettersResponse> redrive(ApiCall call, RedriveDeadLettersRequest request) {
        requireRate(request.hasMaxNumberOfMessagesPerSecond(), request.getMaxNumberOfMessagesPerSecond());
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(source -> takes(call, source))
                .thenCompose(source -> Selections.filter(routing.messageIds(), request.getSelection(), List.of())
                        .compose(filter -> destination(call, request.getDestinationQueueUrl(), source)
                                .thenCompose(destination -> start(call, request, source, filter, destination))));
    }

    public CompletableFuture<MoveMessagesResponse> move(ApiCall call, MoveMessagesRequest request) {
        requireRate(request.hasMaxNumberOfMessagesPerSecond(), request.getMaxNumberOfMessagesPerSecond());
        if (request.getDestinationQueueUrl().isEmpty()) {
            return ApiFailure.future(QueueErrors.missing("DestinationQueueUrl"));
        }
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(source -> takes(call, source))
                .thenCompose(source -> destination(call, request.getDestinationQueueUrl(), source)
                        .thenCompose(destination -> start(
                                call,
                                request.getRequestId(),
                                ApiOperation.OTHER,
                                source,
                                byExpression(
                                        call,
                                        source,
                                        request.getSelection(),
                                        destination,
                                        request.getMaxNumberOfMessagesPerSecond()))))
                .thenApply(handle ->
                        MoveMessagesResponse.newBuilder().setTaskHandle(handle).build());
    }

    public CompletableFuture<DiscardMessagesResponse> discard(ApiCall call, DiscardMessagesRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(source -> takes(call, source))
                .thenCompose(source -> start(
                        call,
                        request.getRequestId(),
                        ApiOperation.OTHER,
                        source,
                        byExpression(call, source, request.getSelection(), Optional.empty(), 0)))
                .thenApply(handle -> DiscardMessagesResponse.newBuilder()
                        .setTaskHandle(handle)
                        .build());
    }

    /** @param destination empty to delete the messages */
    private QueueCommand.StartMove byExpression(
            ApiCall call,
            LocatedResource source,
            MessageSelection selection,
            Optional<Destination> destination,
            int perSecond) {
        return new QueueCommand.StartMove(
                source.id(),
                destination,
                perSecond,
                Optional.of(Selections.filter(routing.messageIds(), selection).orThrow()),
                routing.creator(call, source),
                destination.isEmpty(),
                BrowseCursors.readEnd(selection.getEndCursor(), source.id()).orThrow());
    }

    private static void requireRate(boolean given, int perSecond) {
        if (given && (perSecond < 1 || perSecond > Limits.MOVES_PER_SECOND_MAX)) {
            throw new ApiFailure(QueueErrors.value(
                    perSecond, "MaxNumberOfMessagesPerSecond", "Must be between 1 and 500, if provided."));
        }
    }

    /** A redrive receives and deletes messages, so the caller needs both permissions. */
    private CompletableFuture<LocatedResource> takes(ApiCall call, LocatedResource source) {
        return routing.find(call, RECEIVE, source.name())
                .thenCompose(found -> routing.find(call, DELETE, source.name()))
                .thenApply(found -> source);
    }

    private CompletableFuture<Optional<Destination>> destination(ApiCall call, String url, LocatedResource source) {
        if (url.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return addresses
                .parse(call.account(), url)
                .compose(name -> routing.find(call, SEND, name))
                .thenApply(found -> {
                    LocatedResource queue = found.orElseThrow(() -> new ApiFailure(QueueErrors.missingQueue()));
                    if (queue.id().equals(source.id())) {
                        throw new ApiFailure(
                                QueueErrors.invalid("Messages cannot be moved to the queue that they are in."));
                    }
                    if (!queue.name().account().equals(source.name().account())) {
                        throw new ApiFailure(QueueErrors.invalid("Messages can be moved only within their account."));
                    }
                    if (queue.isFifo() != source.isFifo()) {
                        throw new ApiFailure(QueueErrors.invalid(
                                "The source queue and destination queue must be of the same queue type."));
                    }
                    return Optional.of(new Destination(
                            queue.id(), queue.tablet(), queue.name().name()));
                });
    }

    private CompletableFuture<RedriveDeadLettersResponse> start(
            ApiCall call,
            RedriveDeadLettersRequest request,
            LocatedResource source,
            BrowseFilter filter,
            Optional<Destination> destination) {
        var command = new QueueCommand.StartMove(
                source.id(),
                destination,
                request.getMaxNumberOfMessagesPerSecond(),
                Optional.of(filter),
                routing.creator(call, source));
        return start(call, request.getRequestId(), ApiOperation.REDRIVE_DEAD_LETTERS, source, command)
                .thenApply(handle -> RedriveDeadLettersResponse.newBuilder()
                        .setRedriveHandle(handle)
                        .build());
    }

    /** Returns the handle of the task. */
    private CompletableFuture<String> start(
            ApiCall call,
            String requestId,
            ApiOperation operation,
            LocatedResource source,
            QueueCommand.StartMove command) {
        return ids.of(call, requestId, operation, source.name())
                .compose(id -> routing.startMove(call, source, id, command))
                .thenApply(reply -> QueueRouting.expect(QueueReply.MoveStarted.class, reply, source.name()))
                .thenApply(started -> handle(source, started.number()));
    }

    private String handle(LocatedResource source, long number) {
        return TaskHandles.of(source.id(), number, addresses.arn(source.name()));
    }

    public CompletableFuture<UndoRedriveResponse> undo(ApiCall call, UndoRedriveRequest request) {
        return TaskHandles.read(request.getRedriveHandle())
                .compose(handle -> handle.source()
                        .resource(addresses)
                        .map(name -> routing.find(call, call.action(), name))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                        .thenCompose(found -> {
                            Optional<Long> number = handle.task()
                                    .filter(task -> found.isPresent()
                                            && task.queue().equals(found.get().id()))
                                    .map(MessageIds.Origin::sequence);
                            return number.isEmpty()
                                    ? ApiFailure.future(QueueErrors.missingTask())
                                    : undo(call, request.getRequestId(), found.orElseThrow(), number.get());
                        }));
    }

    private CompletableFuture<UndoRedriveResponse> undo(
            ApiCall call, String requestId, LocatedResource source, long number) {
        return routing.query(call, source.tablet(), new QueueQuery.ListMoves(source.id()))
                .thenCompose(reply -> {
                    Optional<MoveEntry> move =
                            QueueRouting.expect(QueueReply.Moves.class, reply, source.name()).moves().stream()
                                    .filter(one -> one.number() == number)
                                    .findFirst();
                    ApiError error = problem(move);
                    return error == null
                            ? undo(call, requestId, source, move.orElseThrow())
                            : ApiFailure.<UndoRedriveResponse>future(error);
                });
    }

    private static @Nullable ApiError problem(Optional<MoveEntry> move) {
        if (move.isEmpty()) {
            return QueueErrors.missingTask();
        }
        if (move.get().discards()) {
            return QueueErrors.invalid("Deleted messages cannot be brought back.");
        }
        if (move.get().selection().isEmpty()) {
            return QueueErrors.invalid("Only a redrive that picks its messages can be undone.");
        }
        return move.get().state().isUnderWay()
                ? QueueErrors.invalid("The redrive is still running: cancel it first.")
                : null;
    }

    private CompletableFuture<UndoRedriveResponse> undo(
            ApiCall call, String requestId, LocatedResource source, MoveEntry move) {
        BrowseFilter filter = new BrowseFilter(
                List.of(BrowsedState.VISIBLE, BrowsedState.DELAYED),
                "",
                0,
                Long.MAX_VALUE,
                "",
                Optional.of(new Selection(
                        List.of(), List.of(), List.of(), Optional.of(new RedriveId(source.id(), move.number())))));
        Destination back =
                new Destination(source.id(), source.tablet(), source.name().name());
        List<CompletableFuture<Optional<String>>> started = new ArrayList<>();
        for (String target : move.selection().orElseThrow().targets()) {
            ResourceName name =
                    new ResourceName(source.name().kind(), source.name().account(), target);
            started.add(routing.refuseIfDenied(call, RECEIVE, name)
                    .thenCompose(allowed -> routing.find(call, DELETE, name))
                    .thenCompose(queue -> queue.isEmpty()
                            ? CompletableFuture.completedFuture(Optional.empty())
                            : takeBack(call, requestId, queue.get(), filter, back)
                                    .thenApply(Optional::of)));
        }
        return CompletableFuture.allOf(started.toArray(new CompletableFuture<?>[0]))
                .thenApply(done -> {
                    UndoRedriveResponse.Builder response = UndoRedriveResponse.newBuilder();
                    started.forEach(one -> one.join().ifPresent(response::addTaskHandles));
                    return response.build();
                });
    }

    private CompletableFuture<String> takeBack(
            ApiCall call, String requestId, LocatedResource from, BrowseFilter filter, Destination back) {
        var command = new QueueCommand.StartMove(
                from.id(), Optional.of(back), 0, Optional.of(filter), routing.creator(call, from));
        // Each queue needs an id of its own, and only a request id without a counter is combined with the queue's name.
        String text = requestId.isEmpty()
                ? ""
                : Hashing.sha256().hashUnencodedChars(requestId).toString();
        return start(call, text, ApiOperation.UNDO_REDRIVE, from, command);
    }
}
