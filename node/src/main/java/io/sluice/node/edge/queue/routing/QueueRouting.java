package io.sluice.node.edge.queue.routing;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.edge.resource.ResourceAuthorizer;
import io.sluice.node.edge.resource.ResourceRouting;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Finds queues for callers who may use them, and sends commands to their tablets. Rejections become failed futures
 * unless a method says otherwise.
 */
public final class QueueRouting extends ResourceRouting {
    public static final PolicyCache.Source POLICIES = PolicyCache.QUEUES;

    private final Router router;
    private final QueueAddresses addresses;

    private final WaitingPolls polls = new WaitingPolls();

    public QueueRouting(Router router, QueueAddresses addresses, ResourceAuthorizer authorizer) {
        super(router, authorizer);
        this.router = router;
        this.addresses = addresses;
    }

    /** Finds a queue by its URL or name. */
    public CompletableFuture<LocatedResource> locate(ApiCall call, String queueUrl) {
        return addresses.parse(call.account(), queueUrl).compose(name -> locate(call, name));
    }

    /** Finds a queue by name if the caller may perform the call's action on it. */
    public CompletableFuture<LocatedResource> locate(ApiCall call, ResourceName name) {
        return find(call, call.action(), name).thenApply(found -> {
            LocatedResource locatedQueue = found.orElseThrow(() -> new ApiFailure(QueueErrors.missingQueue()));
            call.concerns(locatedQueue.tablet());
            return locatedQueue;
        });
    }

    /** On whose behalf the work runs that a call stores in a queue. */
    public Optional<Creator> creator(ApiCall call, LocatedResource queue) {
        return Creators.of(call, format(queue.tablet()));
    }

    /** Starts a move task if the account may have another active one. The reply is a {@link QueueReply.MoveStarted}. */
    public CompletableFuture<Reply> startMove(
            ApiCall call, LocatedResource source, CallId id, QueueCommand.StartMove command) {
        CompletableFuture<Void> allowed = command.destination().isEmpty()
                        && !command.discards()
                        && !call.caller().identity().trusted()
                ? refuseIfASourceDenies(call, source, "")
                : CompletableFuture.allOf();
        return allowed.thenCompose(done ->
                        execute(call, TabletId.CATALOG, id.step(1), new CatalogCommand.ReserveMove(source.id())))
                .thenCompose(reply -> {
                    expect(Reply.Done.class, reply, source.name());
                    return execute(call, source, id.only(), command);
                });
    }

    /**
     * Sends a receive, which may be a long poll; without {@code waitMillis} the queue's setting applies. Received
     * messages are returned to the queue if the response does not reach the caller.
     */
    public CompletableFuture<Reply> poll(
            ApiCall call, LocatedResource locatedQueue, RequestId id, Command command, OptionalLong waitMillis) {
        return polls.hold(endWait -> call.await(router.poll(
                        locatedQueue.tablet(), id, command, call.deadlineNanos(), polls.wait(waitMillis), endWait)))
                .thenApply(reply -> {
                    call.ifUnheard(() -> router.undo(locatedQueue.tablet(), id, command, reply, false));
                    return reply;
                });
    }

    /** Undoes a poll without counting it. Its retry then polls again, instead of getting the same reply. */
    public void returnUnseen(LocatedResource queue, RequestId id, Command poll, Reply reply) {
        router.undo(queue.tablet(), id, poll, reply, true);
    }

    /** A move without a destination sends to any queue whose dead letters it finds. */
    private CompletableFuture<Void> refuseIfASourceDenies(ApiCall call, LocatedResource deadLetters, String after) {
        return query(call, TabletId.CATALOG, new CatalogQuery.ListSources(deadLetters.id(), after, Limits.PAGE_MAX))
                .thenApply(reply -> expect(CatalogReply.Names.class, reply, deadLetters.name()))
                .thenCompose(page -> Futures.each(
                                page.names(),
                                name -> refuseIfDenied(call, Action.of(ResourceKind.QUEUE, "SendMessage"), name))
                        .thenCompose(done -> page.more()
                                ? refuseIfASourceDenies(
                                        call,
                                        deadLetters,
                                        page.names()
                                                .get(page.names().size() - 1)
                                                .name())
                                : CompletableFuture.allOf()));
    }

    /** Answers all long polls because the node is shutting down. Blocks for a second at most. */
    public void endPolls() {
        polls.end();
    }

    public boolean hasEndedPolls() {
        return polls.hasEnded();
    }

    /** Casts a reply to its expected type; throws an {@link ApiFailure} if it is a rejection. */
    public static <R extends Reply> R expect(Class<R> type, Reply reply, ResourceName queue) {
        if (reply instanceof Reply.Rejected rejected) {
            throw new ApiFailure(QueueErrors.rejected(rejected, queue));
        }
        return type.cast(reply);
    }
}
