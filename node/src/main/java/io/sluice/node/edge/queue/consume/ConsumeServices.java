package io.sluice.node.edge.queue.consume;

import io.sluice.api.v1.ConsumeStart;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.queue.UnsettledMessages;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.VisibilityChange;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.output.OutputBatch;
import io.sluice.node.edge.output.OutputChecks;
import io.sluice.node.edge.queue.message.MessageView;
import io.sluice.node.edge.queue.message.Receipts;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** What all Consume streams and pipes of queues share on this node: routing, commands and the timer. */
public final class ConsumeServices {
    /** The reason that message traces show for messages returned by an ended stream. */
    private static final String ENDED = "the consumer's stream ended";

    private static final String UNSEEN = "no handler saw it";

    private static final Action RECEIVE = Action.of(ResourceKind.QUEUE, "ReceiveMessage");
    private static final Action DELETE = Action.of(ResourceKind.QUEUE, "DeleteMessage");
    private static final Action HIDE = Action.of(ResourceKind.QUEUE, "ChangeMessageVisibility");
    /** The request, its payloads, and its command. */
    private static final int OUTPUT_COPIES = 3;

    private static final long QUERY_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final Router router;
    private final QueueRouting routing;
    private final RetriedCommand.Sender sender;
    private final CallIds ids;
    private final Receipts receipts;
    private final MessageView.Maker views;
    private final NodeId node;
    private final ScheduledExecutorService timer;
    private final MemoryBudget memory;
    private final OutputChecks outputs;

    public ConsumeServices(
            Router router,
            QueueRouting routing,
            CallIds ids,
            MessageView.Maker views,
            NodeId node,
            ScheduledExecutorService timer,
            MemoryBudget memory,
            OutputChecks outputs) {
        this.outputs = outputs;
        this.router = router;
        this.routing = routing;
        this.sender = new RetriedCommand.Sender(router, timer);
        this.ids = ids;
        this.receipts = views.receipts();
        this.views = views;
        this.node = node;
        this.timer = timer;
        this.memory = memory;
    }

    /** Whether queues can expire in the cluster's format. */
    boolean knowsExpiry() {
        return router.format(TabletId.CATALOG) >= Format.QUEUE_EXPIRY;
    }

    String nodeId() {
        return node.value();
    }

    /** An empty reservation for messages of this queue. */
    public Reservation memoryFor(LocatedResource queue) {
        return memory.open(queue.name().account());
    }

    public Receipts receipts() {
        return receipts;
    }

    /** Finds the queue, and checks that the caller may receive and delete messages. */
    CompletableFuture<LocatedResource> locate(Caller caller, String queueUrl) {
        ApiCall call = callBy(caller);
        return routing.locate(call, queueUrl)
                .thenCompose(queue -> routing.find(call, DELETE, queue.name()).thenApply(found -> queue));
    }

    /** Fails unless the caller may change the visibility of messages. */
    CompletableFuture<?> requireChangeVisibility(Caller caller, LocatedResource queue) {
        return routing.find(callBy(caller), HIDE, queue.name());
    }

    private ApiCall callBy(Caller caller) {
        return new ApiCall(
                System.nanoTime() + QUERY_NANOS,
                caller,
                RECEIVE,
                Optional.empty(),
                true,
                memory.open(caller.account()));
    }

    CompletableFuture<MessageView> view(ConsumeStart start) {
        return views.view(start.getMessageSystemAttributeNamesList(), List.of(), start.getMessageAttributeNamesList())
                .compose(CompletableFuture::completedFuture);
    }

    public MessageView viewOfAll() {
        return views.view(List.of("All"), List.of(), List.of("All")).orThrow();
    }

    public CompletableFuture<Long> visibilityMillis(LocatedResource queue) {
        return router.query(queue.tablet(), new QueueQuery.DescribeQueue(queue.id()), System.nanoTime() + QUERY_NANOS)
                .thenApply(reply -> QueueRouting.expect(QueueReply.QueueDescribed.class, reply, queue.name()))
                .thenApply(found ->
                        TimeUnit.SECONDS.toMillis(QueueAttribute.VISIBILITY_TIMEOUT.numberIn(found.attributes())));
    }

    /** Sends a command and retries it while the cluster cannot answer. */
    public RetriedCommand send(LocatedResource queue, QueueCommand command, OptionalLong waitMillis) {
        return sender.send(queue, ids.fresh(ApiOperation.CONSUME).only(), command, waitMillis);
    }

    /** Checks the outputs of a request of so many bytes, and sends its command. */
    CompletableFuture<Reply> deleteAndSend(Caller caller, OutputBatch batch, int bytes, boolean strict) {
        ApiCall call = callBy(caller);
        return call.memory()
                .growTo((long) OUTPUT_COPIES * bytes, CallMemory.WAIT_MAX)
                .thenCompose(reserved -> outputs.command(call, batch, strict))
                .thenCompose(command ->
                        send(batch.queue(), command, OptionalLong.empty()).result())
                .whenComplete((reply, thrown) -> call.end());
    }

    /** The command that returns messages which no handler saw. */
    public QueueCommand unseen(LocatedResource queue, List<VisibilityChange> changes) {
        return new QueueCommand.ChangeVisibility(queue.id(), changes, true, UNSEEN, true);
    }

    /** Reads the payloads of messages that the reply to a poll has omitted. */
    public CompletableFuture<Reply> read(LocatedResource queue, List<QueueReply.ReceivedOne> omitted) {
        return router.query(
                queue.tablet(), new QueueQuery.ReadLeased(queue.id(), omitted), System.nanoTime() + QUERY_NANOS);
    }

    /** Schedules a task; returns false, and never runs it, if the node is shutting down. */
    boolean later(Runnable task, long millis) {
        try {
            var unused = timer.schedule(task, millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (RejectedExecutionException e) {
            // The node is shutting down, and all streams end.
            return false;
        }
    }

    /** Makes all held messages visible at once. Completes when the cluster has answered or the attempt has failed. */
    public CompletableFuture<Void> release(LocatedResource queue, UnsettledMessages held, boolean unseen) {
        List<CompletableFuture<Void>> releases = new ArrayList<>();
        List<VisibilityChange> some = held.take(Limits.BATCH_ENTRIES_MAX);
        while (!some.isEmpty()) {
            releases.add(release(
                    queue,
                    unseen
                            ? unseen(queue, some)
                            : new QueueCommand.ChangeVisibility(queue.id(), some, held.isSession(), ENDED)));
            some = held.take(Limits.BATCH_ENTRIES_MAX);
        }
        return CompletableFuture.allOf(releases.toArray(CompletableFuture[]::new));
    }

    /** Makes messages visible at once. If this fails, they become visible when their visibility timeout ends. */
    public CompletableFuture<Void> release(LocatedResource queue, QueueCommand command) {
        return send(queue, command, OptionalLong.empty()).result().handle((reply, thrown) -> null);
    }
}
